package io.flotilla.broker.config.listener;

import io.flotilla.metadata.access.ScramMechanism;
import java.time.Duration;
import java.util.List;

/**
 * The settings of SASL logins.
 *
 * @param mechanisms those of {@link #MECHANISMS} that clients may use
 * @param sessionLifetime the time within which a client must log in again; zero for never
 */
public record SaslSettings(List<String> mechanisms, Duration sessionLifetime) {
    public static final String PLAIN = "PLAIN";

    /** The supported mechanisms. */
    public static final List<String> MECHANISMS =
            List.of(ScramMechanism.SHA_256.mechanismName(), ScramMechanism.SHA_512.mechanismName(), PLAIN);

    public static final SaslSettings DEFAULT = new SaslSettings(MECHANISMS, Duration.ZERO);

    public SaslSettings {
        mechanisms = List.copyOf(mechanisms);
    }
}

package io.flotilla.broker.kafka.sasl;

import java.time.Duration;
import java.util.List;

/**
 * The settings of SASL logins.
 *
 * @param mechanisms those of {@link SaslExchange#MECHANISMS} that clients may use
 * @param sessionLifetime the time within which a client must log in again; zero for never
 */
public record SaslSettings(List<String> mechanisms, Duration sessionLifetime) {
    public static final SaslSettings DEFAULT = new SaslSettings(SaslExchange.MECHANISMS, Duration.ZERO);

    public SaslSettings {
        mechanisms = List.copyOf(mechanisms);
    }
}

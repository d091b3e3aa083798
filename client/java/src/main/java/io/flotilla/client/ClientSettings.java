package io.flotilla.client;

import io.flotilla.client.metrics.ClientMetrics;
import io.flotilla.client.profile.Profile;
import java.time.Duration;
import java.util.List;
import lombok.With;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a client discovers brokers, connects to them and retries.
 *
 * @param bootstrap the brokers to contact first, at least one; the client discovers the others from them
 * @param requestTimeout the time limit of a call, including all retries; 100 ms or more
 * @param attemptTimeout the time limit of one attempt of a unary call, and how long an append stream waits for a
 *     response before it is closed and its batches are resent; 100 ms or more
 * @param connectTimeout the time limit for opening a TCP connection; 10 ms or more
 * @param keepAliveInterval how long a connection is idle before it is pinged; gRPC allows 10 s or more
 * @param keepAliveTimeout how long a ping may go without a response before the connection is closed; 100 ms or more
 * @param leaderCheckInterval how long the client waits for a leader's response before it refreshes its metadata, so
 *     that it detects a leader that vanished without closing its connection before {@code attemptTimeout}; 100 ms or
 *     more
 * @param retryBackoffMin the delay before the first retry without a leader hint; it doubles with each retry, with
 *     jitter; 1 ms or more
 * @param retryBackoffMax the maximum delay between retries; {@code retryBackoffMin} or more
 * @param topicGrace how long the client retries an unknown topic before it reports it missing, because brokers learn of
 *     a new topic at different times; 0 or more
 * @param metadataMaxAge how old a topic's cached metadata may get before a producer that uses it refreshes it and so
 *     discovers new partitions; 100 ms or more
 * @param messageBytesMax the largest gRPC message that the client accepts, in bytes; 2 MiB to 64 MiB
 * @param metrics receives the metrics of producers and consumers, for example a
 *     {@link io.flotilla.client.metrics.MicrometerMetrics}
 * @param security the TLS and authentication settings
 */
public record ClientSettings(
        List<BrokerAddress> bootstrap,
        @With Duration requestTimeout,
        @With Duration attemptTimeout,
        Duration connectTimeout,
        Duration keepAliveInterval,
        Duration keepAliveTimeout,
        @With Duration leaderCheckInterval,
        Duration retryBackoffMin,
        Duration retryBackoffMax,
        @With Duration topicGrace,
        @With Duration metadataMaxAge,
        int messageBytesMax,
        @With ClientMetrics metrics,
        @With ClientSecurity security) {
    private static final Logger LOG = LoggerFactory.getLogger(ClientSettings.class);

    public ClientSettings {
        bootstrap = List.copyOf(bootstrap);
        if (bootstrap.isEmpty()) {
            throw new IllegalArgumentException("bootstrap names no broker");
        }
        SettingRange.atLeast("requestTimeout", requestTimeout, Duration.ofMillis(100));
        SettingRange.atLeast("attemptTimeout", attemptTimeout, Duration.ofMillis(100));
        SettingRange.atLeast("connectTimeout", connectTimeout, Duration.ofMillis(10));
        SettingRange.atLeast("keepAliveInterval", keepAliveInterval, Duration.ofSeconds(10));
        SettingRange.atLeast("keepAliveTimeout", keepAliveTimeout, Duration.ofMillis(100));
        SettingRange.atLeast("leaderCheckInterval", leaderCheckInterval, Duration.ofMillis(100));
        SettingRange.atLeast("retryBackoffMin", retryBackoffMin, Duration.ofMillis(1));
        SettingRange.atLeast("retryBackoffMax", retryBackoffMax, retryBackoffMin);
        SettingRange.atLeast("topicGrace", topicGrace, Duration.ZERO);
        SettingRange.atLeast("metadataMaxAge", metadataMaxAge, Duration.ofMillis(100));
        SettingRange.within("messageBytesMax", messageBytesMax, 2 << 20, 64 << 20);
    }

    /** Creates settings for plaintext connections. */
    public ClientSettings(
            List<BrokerAddress> bootstrap,
            Duration requestTimeout,
            Duration attemptTimeout,
            Duration connectTimeout,
            Duration keepAliveInterval,
            Duration keepAliveTimeout,
            Duration leaderCheckInterval,
            Duration retryBackoffMin,
            Duration retryBackoffMax,
            Duration topicGrace,
            Duration metadataMaxAge,
            int messageBytesMax,
            ClientMetrics metrics) {
        this(
                bootstrap,
                requestTimeout,
                attemptTimeout,
                connectTimeout,
                keepAliveInterval,
                keepAliveTimeout,
                leaderCheckInterval,
                retryBackoffMin,
                retryBackoffMax,
                topicGrace,
                metadataMaxAge,
                messageBytesMax,
                metrics,
                ClientSecurity.NONE);
    }

    /**
     * Returns the defaults: 30 s per call, 10 s per attempt, a retry backoff of 50 ms to 1 s, and a metadata age of at
     * most a minute.
     */
    public static ClientSettings of(List<BrokerAddress> bootstrap) {
        return new ClientSettings(
                bootstrap,
                Duration.ofSeconds(30),
                Duration.ofSeconds(10),
                Duration.ofSeconds(3),
                Duration.ofSeconds(10),
                Duration.ofSeconds(3),
                Duration.ofSeconds(2),
                Duration.ofMillis(50),
                Duration.ofSeconds(1),
                Duration.ofSeconds(5),
                Duration.ofMinutes(1),
                20 << 20,
                ClientMetrics.NONE);
    }

    /** Like {@link #of(List)}, for comma-separated addresses such as {@code broker-1:9094,broker-2:9094}. */
    public static ClientSettings of(String bootstrap) {
        return of(BrokerAddress.parseList(bootstrap));
    }

    /**
     * Returns the defaults with the brokers, TLS settings and credentials of
     * {@code ~/.config/flotilla/<name>.properties}. Environment variables such as {@code FLOTILLA_PASSWORD} override
     * that file.
     *
     * @param name the profile's name, or the file's path if it contains a slash
     * @throws IllegalArgumentException if the profile is invalid; the message names the file, the line and the remedy
     */
    public static ClientSettings profile(String name) {
        Profile profile = Profile.named(name, System.getenv());
        List<BrokerAddress> bootstrap = profile.bootstrap()
                .orElseThrow(() -> new IllegalArgumentException("profile " + Profile.fileOf(name, System.getenv())
                        + " names no broker; add a line such as bootstrap=broker-1:9094"));
        return of(bootstrap).withSecurity(profile.security(LOG::warn));
    }

    public ClientSettings withRetryBackoff(Duration min, Duration max) {
        return new ClientSettings(
                bootstrap,
                requestTimeout,
                attemptTimeout,
                connectTimeout,
                keepAliveInterval,
                keepAliveTimeout,
                leaderCheckInterval,
                min,
                max,
                topicGrace,
                metadataMaxAge,
                messageBytesMax,
                metrics,
                security);
    }
}

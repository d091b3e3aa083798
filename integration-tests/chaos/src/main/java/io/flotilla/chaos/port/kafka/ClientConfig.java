package io.flotilla.chaos.port.kafka;

import io.flotilla.chaos.port.MemberOptions;
import io.flotilla.chaos.port.ProducerOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * Settings of Kafka's clients: their defaults, but for the time after which they give up a broker that does not answer, which
 * is 30 s by default and would let a paused leader outlast every fault.
 *
 * @param bootstrap addresses, separated by commas
 * @param timeout   how long a call may take
 * @param groups    how members of groups get their partitions
 * @param security  settings of TLS and logins
 */
record ClientConfig(String bootstrap, Duration timeout, GroupProtocol groups, Map<String, String> security) {
    private static final Duration REQUEST_TIMEOUT_MAX = Duration.ofSeconds(5);

    /** A producer that cannot even learn of its topic is to say so long before its thread counts as stuck. */
    private static final Duration BLOCK_TIMEOUT = Duration.ofSeconds(10);

    private static final int HEARTBEATS_PER_SESSION = 3;

    /** Members hear of a new round by a heartbeat's answer, and nobody reads until all have. */
    private static final int HEARTBEAT_MILLIS_MAX = 2_000;

    Map<String, Object> producer(ProducerOptions options) {
        Map<String, Object> settings = common();
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, options.idempotent());
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, options.inFlight());
        settings.put(ProducerConfig.BATCH_SIZE_CONFIG, options.batchBytes());
        settings.put(ProducerConfig.LINGER_MS_CONFIG, millis(options.linger()));
        settings.put(
                ProducerConfig.COMPRESSION_TYPE_CONFIG,
                options.compression().name().toLowerCase(Locale.ROOT));
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, BLOCK_TIMEOUT.toMillis());
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, millis(options.deliveryTimeout()));
        return settings;
    }

    /** Of a consumer that neither commits nor seeks by itself. */
    Map<String, Object> consumer(int pollRecordsMax) {
        Map<String, Object> settings = consumer();
        settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, pollRecordsMax);
        return settings;
    }

    Map<String, Object> member(MemberOptions options) {
        Map<String, Object> settings = consumer();
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, options.group());
        settings.put(ConsumerConfig.CLIENT_ID_CONFIG, options.name());
        settings.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, groups.name());
        if (groups == GroupProtocol.CLASSIC) { // of others the brokers decide
            settings.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, millis(options.sessionTimeout()));
            settings.put(
                    ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG,
                    Math.min(HEARTBEAT_MILLIS_MAX, millis(options.sessionTimeout()) / HEARTBEATS_PER_SESSION));
        }
        // A member waits for its part until all others have joined, or are missed. To give up earlier begins a round
        // anew.
        settings.put(
                CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG,
                Math.max(millis(requestTimeout()), millis(options.sessionTimeout())));
        settings.put(ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG, millis(options.pollIntervalMax()));
        return settings;
    }

    Map<String, Object> admin() {
        Map<String, Object> settings = common();
        settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, millis(timeout));
        return settings;
    }

    private Map<String, Object> consumer() {
        Map<String, Object> settings = common();
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        // Whoever is out of range is to be told, and not to go on elsewhere.
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, millis(timeout));
        return settings;
    }

    private Map<String, Object> common() {
        Map<String, Object> settings = new HashMap<>(security);
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, millis(requestTimeout()));
        settings.put(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, List.of());
        settings.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        return settings;
    }

    private Duration requestTimeout() {
        return timeout.compareTo(REQUEST_TIMEOUT_MAX) < 0 ? timeout : REQUEST_TIMEOUT_MAX;
    }

    private static int millis(Duration duration) {
        return Math.toIntExact(duration.toMillis());
    }
}

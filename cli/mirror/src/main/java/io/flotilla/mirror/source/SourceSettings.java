package io.flotilla.mirror.source;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;

/**
 * How to connect to the source.
 *
 * @param address {@code host:port} of one or more brokers, separated by commas
 * @param client settings of Kafka's client, such as those of a login
 * @param timeout of a request, including its retries
 */
public record SourceSettings(String address, Map<String, String> client, Duration timeout) {
    public SourceSettings {
        client = Map.copyOf(client);
    }

    /** Returns the user's settings between defaults and the settings on which the mirror's guarantees depend. */
    Map<String, Object> between(Map<String, Object> defaults, Map<String, Object> fixed) {
        Map<String, Object> all = new HashMap<>(defaults);
        all.put(AdminClientConfig.CLIENT_ID_CONFIG, "flotilla-mirror");
        all.put(AdminClientConfig.METRIC_REPORTER_CLASSES_CONFIG, "");
        all.put(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        all.putAll(client);
        all.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        all.putAll(fixed);
        return all;
    }

    /** Leaves out the settings, which may have a password. */
    @Override
    public String toString() {
        return address;
    }
}

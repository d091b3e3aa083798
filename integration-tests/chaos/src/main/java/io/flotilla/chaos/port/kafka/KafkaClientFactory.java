package io.flotilla.chaos.port.kafka;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.ClientFactory;
import io.flotilla.chaos.port.ClientPort;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.TopicPartition;

/** Opens Kafka's clients. */
public final class KafkaClientFactory implements ClientFactory {
    private final GroupProtocol groups;
    private final Map<String, String> security;

    /** Uses the classic group protocol, in which the members assign the partitions. */
    public KafkaClientFactory() {
        this(GroupProtocol.CLASSIC, Map.of());
    }

    private KafkaClientFactory(GroupProtocol groups, Map<String, String> security) {
        this.groups = groups;
        this.security = Map.copyOf(security);
    }

    /** Uses {@code group.protocol=consumer}, in which the brokers assign the partitions. */
    public static KafkaClientFactory consumer() {
        return new KafkaClientFactory(GroupProtocol.CONSUMER, Map.of());
    }

    /** Uses the classic group protocol for even seeds, and the new one for odd seeds. */
    public static KafkaClientFactory ofSeed(long seed) {
        return seed % 2 == 0 ? new KafkaClientFactory() : consumer();
    }

    /** Returns the same with these settings of TLS and logins, by Kafka's names. */
    public KafkaClientFactory withSecurity(Map<String, String> settings) {
        return new KafkaClientFactory(groups, settings);
    }

    /** @param bootstrap addresses of the brokers' ports for Kafka's clients, separated by commas */
    @Override
    public ClientPort connect(String bootstrap, Duration timeout) {
        return new KafkaClientPort(new ClientConfig(bootstrap, timeout, groups, security));
    }

    static TopicPartition partition(PartitionName partitionName) {
        return new TopicPartition(partitionName.topic(), partitionName.partition());
    }

    static PartitionName partitionName(TopicPartition partition) {
        return new PartitionName(partition.topic(), partition.partition());
    }
}

package io.flotilla.broker.kafka;

import io.flotilla.protocol.address.HostPort;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.io.IOException;
import java.util.List;

/** A manually driven group member, which sends the heartbeats that the test specifies and reads nothing. */
final class WireConsumer {
    private static final int VERSION = 1;

    private final String group;
    private final String id;
    private final String topic;
    private int epoch;
    private List<TopicPartitions> told = List.of();

    WireConsumer(String group, String id, String topic) {
        this.group = group;
        this.id = id;
        this.topic = topic;
    }

    ConsumerGroupHeartbeatRequestData joining() {
        return everything(List.of()).setMemberEpoch(0);
    }

    /** Nothing has changed for it. */
    ConsumerGroupHeartbeatRequestData going() {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(id)
                .setMemberEpoch(epoch);
    }

    /** What consumers say at first and after a failure. */
    ConsumerGroupHeartbeatRequestData everything(List<TopicPartitions> reads) {
        return going().setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of(topic))
                .setTopicPartitions(reads);
    }

    Errors send(HostPort broker, ConsumerGroupHeartbeatRequestData request) throws IOException {
        try (WireKafka client = new WireKafka(broker)) {
            ConsumerGroupHeartbeatResponseData answer =
                    client.ask(request, VERSION, 0, new ConsumerGroupHeartbeatResponseData());
            Errors error = Errors.forCode(answer.errorCode());
            if (error == Errors.NONE) {
                epoch = answer.memberEpoch();
                if (answer.assignment() != null) {
                    told = answer.assignment().topicPartitions().stream()
                            .map(given -> new TopicPartitions()
                                    .setTopicId(given.topicId())
                                    .setPartitions(given.partitions()))
                            .toList();
                }
            }
            return error;
        }
    }

    /** What it was told last is its own. */
    List<TopicPartitions> told() {
        return told;
    }

    /** How many partitions these are. */
    int count() {
        return told.stream().mapToInt(given -> given.partitions().size()).sum();
    }
}

package io.flotilla.chaos.port.kafka;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.MemberListener;
import io.flotilla.chaos.port.MemberPort;
import io.flotilla.chaos.port.OutOfRange;
import io.flotilla.chaos.port.ReceivedRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** A member of a group, with the assignors that Kafka's consumer has by default. */
final class KafkaMemberPort implements MemberPort {
    private final CrashableConsumer consumer;

    private KafkaMemberPort(CrashableConsumer consumer) {
        this.consumer = consumer;
    }

    static KafkaMemberPort subscribed(CrashableConsumer consumer, Set<String> topics, MemberListener listener) {
        consumer.use(one -> {
            one.subscribe(topics, listening(listener));
            return one;
        });
        return new KafkaMemberPort(consumer);
    }

    private static ConsumerRebalanceListener listening(MemberListener listener) {
        return new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                listener.assigned(partitions(partitions));
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                listener.revoked(partitions(partitions));
            }

            @Override
            public void onPartitionsLost(Collection<TopicPartition> partitions) {
                listener.lost(partitions(partitions));
            }
        };
    }

    private static Set<PartitionName> partitions(Collection<TopicPartition> partitions) {
        return partitions.stream().map(KafkaClientFactory::partitionName).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public OptionalInt generation() {
        return OptionalInt.of(consumer.use(one -> one.groupMetadata().generationId()));
    }

    @Override
    public CallResult<Long> position(PartitionName partitionName) {
        TopicPartition partition = KafkaClientFactory.partition(partitionName);
        try {
            return CallResult.ok(consumer.use(one -> one.position(partition)));
        } catch (NoOffsetForPartitionException nothingCommitted) {
            return positionAfterBeginning(nothingCommitted.partitions(), partition);
        } catch (KafkaException | IllegalStateException failure) {
            return KafkaErrors.ofCall(failure);
        }
    }

    /** Kafka's consumer reports all partitions without a committed offset, whichever one was requested. */
    private CallResult<Long> positionAfterBeginning(Set<TopicPartition> uncommitted, TopicPartition partition) {
        try {
            consumer.beginAtStart(uncommitted);
            return CallResult.ok(consumer.use(one -> one.position(partition)));
        } catch (KafkaException | IllegalStateException failure) {
            return KafkaErrors.ofCall(failure);
        }
    }

    @Override
    public List<ReceivedRecord> poll(Duration timeout) throws OutOfRange {
        return consumer.poll(timeout);
    }

    @Override
    public void seek(PartitionName partitionName, long offset) {
        consumer.use(one -> {
            one.seek(KafkaClientFactory.partition(partitionName), offset);
            return one;
        });
    }

    @Override
    public CallResult<Boolean> commit(Map<PartitionName, Long> offsets) {
        try {
            return consumer.use(one -> {
                one.commitSync(committed(offsets));
                return CallResult.ok(true);
            });
        } catch (KafkaException | IllegalStateException failure) {
            return KafkaErrors.ofCall(failure);
        }
    }

    /** The answer comes with a later poll. */
    @Override
    public CompletableFuture<CallResult<Boolean>> commitAsync(Map<PartitionName, Long> offsets) {
        CompletableFuture<CallResult<Boolean>> answer = new CompletableFuture<>();
        try {
            consumer.use(one -> {
                one.commitAsync(
                        committed(offsets),
                        (done, failure) ->
                                answer.complete(failure == null ? CallResult.ok(true) : KafkaErrors.ofCall(failure)));
                return one;
            });
        } catch (KafkaException | IllegalStateException failure) {
            answer.complete(KafkaErrors.ofCall(failure));
        }
        return answer;
    }

    private static Map<TopicPartition, OffsetAndMetadata> committed(Map<PartitionName, Long> offsets) {
        Map<TopicPartition, OffsetAndMetadata> all = new HashMap<>();
        offsets.forEach((partitionName, offset) ->
                all.put(KafkaClientFactory.partition(partitionName), new OffsetAndMetadata(offset)));
        return all;
    }

    @Override
    public void close() {
        consumer.close();
    }
}

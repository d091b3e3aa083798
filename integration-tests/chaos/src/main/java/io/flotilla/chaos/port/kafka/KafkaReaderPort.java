package io.flotilla.chaos.port.kafka;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.OutOfRange;
import io.flotilla.chaos.port.ReaderPort;
import io.flotilla.chaos.port.ReceivedRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.errors.RetriableException;

final class KafkaReaderPort implements ReaderPort {
    private final CrashableConsumer consumer;

    KafkaReaderPort(CrashableConsumer consumer) {
        this.consumer = consumer;
    }

    @Override
    public void assign(Map<PartitionName, Long> offsets) {
        consumer.use(one -> {
            one.assign(
                    offsets.keySet().stream().map(KafkaClientFactory::partition).toList());
            return one;
        });
        offsets.forEach(this::seek);
    }

    @Override
    public void seek(PartitionName partition, long offset) {
        consumer.use(one -> {
            one.seek(KafkaClientFactory.partition(partition), offset);
            return one;
        });
    }

    @Override
    public List<ReceivedRecord> poll(Duration timeout) throws OutOfRange {
        return consumer.poll(timeout);
    }

    @Override
    public OptionalLong position(PartitionName partition) {
        try {
            return OptionalLong.of(consumer.use(one -> one.position(KafkaClientFactory.partition(partition))));
        } catch (RetriableException unavailable) {
            return OptionalLong.empty();
        }
    }

    @Override
    public String takeError() {
        return consumer.takeError();
    }

    @Override
    public void close() {
        consumer.close();
    }
}

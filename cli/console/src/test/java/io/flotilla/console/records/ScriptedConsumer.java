package io.flotilla.console.records;

import io.flotilla.client.Consumer;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Returns the records of logs in memory, from a random partition in each poll. Each poll takes time on a manual clock. */
final class ScriptedConsumer implements Consumer {
    private final Map<TopicPartition, List<ConsumerRecord>> logs;
    private final Random random;
    private final Runnable onPoll;
    private final Map<TopicPartition, Long> positions = new TreeMap<>();
    private final Set<TopicPartition> paused = new HashSet<>();

    ScriptedConsumer(Map<TopicPartition, List<ConsumerRecord>> logs, Random random, Runnable onPoll) {
        this.logs = logs;
        this.random = random;
        this.onPoll = onPoll;
    }

    @Override
    public List<ConsumerRecord> poll(Duration timeout) {
        onPoll.run();
        List<TopicPartition> active = positions.keySet().stream()
                .filter(partition -> !paused.contains(partition))
                .toList();
        TopicPartition partition = active.get(random.nextInt(active.size()));
        long from = position(partition);
        long to = from + random.nextInt(120);
        positions.put(partition, to);
        return logs.getOrDefault(partition, List.of()).stream()
                .filter(record -> from <= record.offset() && record.offset() < to)
                .toList();
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        positions.keySet().retainAll(partitions);
    }

    @Override
    public void seek(TopicPartition partition, Position position) {
        positions.put(partition, ((Position.AtOffset) position).offset());
    }

    @Override
    public long position(TopicPartition partition) {
        return Objects.requireNonNull(positions.get(partition));
    }

    @Override
    public void pause(Collection<TopicPartition> partitions) {
        paused.addAll(partitions);
    }

    @Override
    public void resume(Collection<TopicPartition> partitions) {
        paused.removeAll(partitions);
    }

    @Override
    public Set<TopicPartition> paused() {
        return paused;
    }

    @Override
    public Set<TopicPartition> assignment() {
        return positions.keySet();
    }

    @Override
    public void close() {}

    @Override
    public void assign(Collection<TopicPartition> partitions, Position start) {
        throw new UnsupportedOperationException();
    }

    @Override
    public OptionalLong highWatermark(TopicPartition partition) {
        throw new UnsupportedOperationException();
    }

    @Override
    public OptionalLong lag(TopicPartition partition) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void wakeup() {
        throw new UnsupportedOperationException();
    }
}

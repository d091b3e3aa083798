package io.flotilla.chaos.workload.probe;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.MemberListener;
import io.flotilla.chaos.port.MemberOptions;
import io.flotilla.chaos.port.MemberPort;
import io.flotilla.chaos.port.OutOfRange;
import io.flotilla.chaos.port.ReceivedRecord;
import io.flotilla.chaos.workload.Topic;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The only member of a consumer group that reads one topic.
 *
 * <p>Threading: confined.
 */
final class ProbeMember implements MemberListener {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(6);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);

    private final Set<PartitionName> owned = new HashSet<>();
    private final Map<PartitionName, Long> nextOffsets = new HashMap<>();
    private final Map<PartitionName, Long> highestOffsets = new HashMap<>();
    private final MemberPort port;

    ProbeMember(ClientPort client, String group, Topic topic, Duration pollIntervalMax) {
        this.port = client.member(
                new MemberOptions(group, Set.of(topic.name()), group, SESSION_TIMEOUT, pollIntervalMax), this);
    }

    /** Returns the partitions that had new records; those read again after a rebalance do not count. */
    Set<PartitionName> poll() {
        try {
            Set<PartitionName> read = new HashSet<>();
            for (ReceivedRecord record : port.poll(POLL_TIMEOUT)) {
                if (record.offset() > highestOffsets.getOrDefault(record.partition(), -1L)) {
                    highestOffsets.put(record.partition(), record.offset());
                    read.add(record.partition());
                }
                nextOffsets.put(record.partition(), record.offset() + 1);
            }
            return read;
        } catch (OutOfRange lost) {
            throw new IllegalStateException("the probed topic has lost records: " + lost.getMessage(), lost);
        }
    }

    /** Polls until the member has partitions. */
    CallResult<Boolean> join(Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (owned.isEmpty() && System.nanoTime() - deadlineNanos < 0) {
            poll();
        }
        return owned.isEmpty() ? CallResult.info("no partition was assigned") : CallResult.ok(true);
    }

    CallResult<Boolean> commit() {
        return nextOffsets.isEmpty()
                ? CallResult.fail("the member has read nothing since its assignment")
                : port.commit(nextOffsets);
    }

    void leave() {
        port.close();
    }

    @Override
    public void assigned(Set<PartitionName> partitions) {
        owned.addAll(partitions);
    }

    @Override
    public void revoked(Set<PartitionName> partitions) {
        owned.removeAll(partitions);
        nextOffsets.keySet().removeAll(partitions);
    }

    @Override
    public void lost(Set<PartitionName> partitions) {
        revoked(partitions);
    }
}

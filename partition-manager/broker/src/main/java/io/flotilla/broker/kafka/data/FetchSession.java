package io.flotilla.broker.kafka.data;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.partition.Partition.Listening;
import io.flotilla.thirdparty.kafka.common.Uuid;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchPartition;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchTopic;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.ForgottenTopic;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.PartitionData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that one consumer fetches, and what it was last told about each (KIP-227). A request reads only the
 * partitions that may have changed, so quiet ones cost nothing. A request without a session has one of its own.
 *
 * <p>Threading: thread-safe. The partitions' listeners take no lock.
 */
final class FetchSession implements AutoCloseable {
    /** The id of a session that lasts for one request. */
    static final int NO_ID = 0;

    /** All partitions are read this often, because the choice of a replica also depends on the time. */
    static final Duration FULL_READ_INTERVAL = Duration.ofSeconds(5);

    private final int id;
    private final Set<Entry> changed = ConcurrentHashMap.newKeySet();
    private final Set<Runnable> waiting = new CopyOnWriteArraySet<>();

    @GuardedBy("this")
    private final Map<Key, Entry> entries = new HashMap<>();

    @GuardedBy("this")
    private long nextPosition;

    @GuardedBy("this")
    private @Nullable Conditions conditions;

    @GuardedBy("this")
    private long fullReadNanos;

    /** A topic as requests name it: the name is empty or the id is zero, depending on the version. */
    record TopicKey(String name, Uuid id) {}

    record Key(TopicKey topic, int partition) {}

    /** Everything except a partition's own state that its response depends on. */
    record Conditions(FetchingConsumer consumer, long metadataVersion) {}

    private record Offsets(long highWatermark, long lastStable, long logStart) {}

    /** One partition. Guarded by the session. */
    final class Entry {
        private final Key key;
        private volatile FetchPartition asked = new FetchPartition();
        private long position;
        private @Nullable Offsets sent;
        private Listening listening = () -> {};

        private Entry(Key key, long position) {
            this.key = key;
            this.position = position;
        }

        Key key() {
            return key;
        }

        FetchPartition asked() {
            return asked;
        }

        private void onChange() {
            if (changed.add(this)) {
                waiting.forEach(Runnable::run);
            }
        }
    }

    FetchSession(int id) {
        this.id = id;
    }

    int id() {
        return id;
    }

    synchronized int size() {
        return entries.size();
    }

    /** Adds, updates and removes the partitions that a request names. Of a partition named twice, the last entry counts. */
    synchronized void update(FetchRequestData request) {
        for (FetchTopic topic : request.topics()) {
            TopicKey topicKey = new TopicKey(topic.topic(), topic.topicId());
            for (FetchPartition partition : topic.partitions()) {
                Entry entry = entryOf(new Key(topicKey, partition.partition()));
                // A copy, because the original can hold unknown fields of any size.
                entry.asked = new FetchPartition()
                        .setFetchOffset(partition.fetchOffset())
                        .setPartitionMaxBytes(partition.partitionMaxBytes())
                        .setCurrentLeaderEpoch(partition.currentLeaderEpoch());
                changed.add(entry);
            }
        }
    }

    /** Removes the partitions that an incremental request no longer wants. */
    synchronized void forget(List<ForgottenTopic> topics) {
        for (ForgottenTopic topic : topics) {
            TopicKey topicKey = new TopicKey(topic.topic(), topic.topicId());
            for (int partition : topic.partitions()) {
                Entry removed = entries.remove(new Key(topicKey, partition));
                if (removed != null) {
                    removed.listening.close();
                }
            }
        }
    }

    @GuardedBy("this")
    private Entry entryOf(Key key) {
        Entry entry = entries.get(key);
        if (entry == null) {
            entry = new Entry(key, nextPosition++);
            entries.put(key, entry);
        }
        return entry;
    }

    /** Starts a request. It reads all partitions if the conditions have changed or that is due. */
    synchronized void begin(Conditions current, long nowNanos) {
        if (!current.equals(conditions) || nowNanos - fullReadNanos >= FULL_READ_INTERVAL.toNanos()) {
            conditions = current;
            fullReadNanos = nowNanos;
            changed.addAll(entries.values());
        }
    }

    /** Returns the partitions that may have changed since they were last taken, those that got records last at the end. */
    synchronized List<Entry> takeChanged() {
        List<Entry> taken = new ArrayList<>();
        for (Entry entry : List.copyOf(changed)) {
            if (changed.remove(entry) && entry.equals(entries.get(entry.key))) {
                taken.add(entry);
            }
        }
        taken.sort(Comparator.comparingLong(entry -> entry.position));
        return taken;
    }

    /** Returns whether {@link #takeChanged} has work. */
    boolean hasChanged() {
        return !changed.isEmpty();
    }

    /** Listens to the partition's current replica. Call it before the partition is read. */
    synchronized void watch(Entry entry, Function<Runnable, Listening> replica) {
        entry.listening.close();
        if (entry.equals(entries.get(entry.key))) {
            entry.listening = replica.apply(entry::onChange);
        }
    }

    /** Registers a callback for the changes that {@link #takeChanged} returns. It must not block. */
    Listening listen(Runnable callback) {
        waiting.add(callback);
        return () -> waiting.remove(callback);
    }

    /**
     * Records the result of reading a partition, and returns whether it is news to the consumer.
     *
     * @param hasMore whether readable records were left out
     */
    synchronized boolean onRead(Entry entry, PartitionData data, boolean hasMore) {
        boolean failed = data.errorCode() != Errors.NONE.code();
        boolean hasRecords = data.records().sizeInBytes() > 0;
        boolean mustTell = failed || hasRecords || data.preferredReadReplica() >= 0;
        if (mustTell || hasMore) {
            changed.add(entry); // the next request may not name it
        }
        if (hasRecords) {
            entry.position = nextPosition++; // so that a full response starves no partition
        }
        Offsets before = entry.sent;
        entry.sent = failed ? null : new Offsets(data.highWatermark(), data.lastStableOffset(), data.logStartOffset());
        return mustTell || !Objects.equals(before, entry.sent);
    }

    /** Stops listening to the partitions. A request in progress still gets its response. May be called twice. */
    @Override
    public synchronized void close() {
        entries.values().forEach(entry -> entry.listening.close());
        entries.clear();
    }
}

package io.flotilla.raftlog.partition.rules;

import io.flotilla.protocol.error.ErrorCode;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The idempotent producers of a partition, ordered by their last append. A producer that is unknown or has expired
 * is rejected with UNKNOWN_PRODUCER, unless its batch starts at sequence 0 or has {@link BatchInfo#anySequence}.
 *
 * <p>Initially producers expire only by count, which all releases support: as soon as there are more than
 * {@link ProducerLimits#countKept}. Once an entry has enabled time tracking, producers beyond that count are retained
 * for a minimum time, so that a retry is recognized however many others write meanwhile. When the table is full, a new
 * producer must wait, unless the oldest one has been idle for that time by the entries' own timestamps, which count a
 * night without writes in full.
 *
 * <p>Threading: confined to the thread that applies the log.
 */
final class ProducerStateManager {
    private final ProducerLimits limits;
    private final LinkedHashMap<Long, ProducerStateEntry> producers = new LinkedHashMap<>();
    private final LongPredicate inTransaction;
    private Optional<PartitionAge> age;

    /**
     * @param age empty while producers expire only by count
     * @param inTransaction tells whether a producer has an open transaction, and so must not expire
     */
    ProducerStateManager(
            ProducerLimits limits,
            List<ProducerStateEntry> oldestFirst,
            Optional<PartitionAge> age,
            LongPredicate inTransaction) {
        this.inTransaction = inTransaction;
        this.limits = limits;
        this.age = age;
        oldestFirst.forEach(producer -> producers.put(producer.producerId(), producer));
    }

    /** From now on producers are retained for a minimum time. */
    void enableTimeBasedExpiry(long appendTimeMillis) {
        age = Optional.of(new PartitionAge(appendTimeMillis, 0));
    }

    /** Advances the partition's age to the time of an applied entry. */
    void advanceTime(long appendTimeMillis) {
        age = age.map(before -> before.at(appendTimeMillis));
    }

    /** Returns empty if the batch is its producer's next one, and otherwise the reason why it is not appended. */
    Optional<AppendOutcome> checkSequence(BatchInfo batch) {
        ProducerStateEntry producer = producers.get(batch.producerId());
        if (producer != null) {
            return producer.checkSequence(batch);
        }
        if (batch.baseSequence() != 0 && !batch.anySequence()) {
            int expected = producers.size() < limits.countKept() ? 0 : AppendOutcome.Refusal.FORGOTTEN;
            return Optional.of(new AppendOutcome.Refusal(ErrorCode.UNKNOWN_PRODUCER, expected, batch.baseSequence()));
        }
        return producers.size() < limits.countMax() || canExpireOldest() || canEvictOldest()
                ? Optional.empty()
                : Optional.of(new AppendOutcome.Refusal(ErrorCode.OVERLOADED, limits.countMax(), producers.size()));
    }

    void update(BatchInfo batch, BatchMetadata appended) {
        @Nullable ProducerStateEntry before = producers.remove(batch.producerId()); // reinserted as the latest
        long seenMillis = age.map(PartitionAge::millis).orElse(0L);
        ProducerStateEntry after = before == null
                ? new ProducerStateEntry(batch.producerId(), batch.producerEpoch(), List.of(appended), seenMillis)
                : before.with(batch.producerEpoch(), appended, seenMillis);
        producers.put(batch.producerId(), after);
        while (producers.size() > limits.countMax()
                || (producers.size() > limits.countKept()
                        && canExpireOldest()
                        && !inTransaction.test(oldest().producerId()))) {
            producers.remove(oldest().producerId());
        }
    }

    /** Returns the producer that expires next. It has an open transaction only if all producers have one. */
    private ProducerStateEntry oldest() {
        Iterator<ProducerStateEntry> oldestFirst = producers.values().iterator();
        ProducerStateEntry producer = oldestFirst.next();
        while (inTransaction.test(producer.producerId()) && oldestFirst.hasNext()) {
            producer = oldestFirst.next();
        }
        return producer;
    }

    private boolean canExpireOldest() {
        return age.isEmpty() || age.get().millis() - oldest().seenMillis() >= limits.keptMillis();
    }

    private boolean canEvictOldest() {
        long seenMillis = oldest().lastBatch().appendTimeMillis();
        long nowMillis = age.map(PartitionAge::stampMillis).orElse(seenMillis);
        long silentMillis = nowMillis - seenMillis; // negative on overflow
        return nowMillis > seenMillis && (silentMillis < 0 || silentMillis >= limits.keptMillis());
    }

    List<ProducerStateEntry> oldestFirst() {
        return List.copyOf(producers.values());
    }

    Optional<PartitionAge> age() {
        return age;
    }
}

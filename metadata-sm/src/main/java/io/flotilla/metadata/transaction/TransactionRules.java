package io.flotilla.metadata.transaction;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.flotilla.metadata.group.CommittedOffset;
import io.flotilla.metadata.group.EncodedSize;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The rules of the transaction coordinator, which are Kafka's. One instance applies the commands of one entry in their order.
 *
 * <p>Threading: confined to one thread.
 */
public final class TransactionRules implements TransactionCommand.Cases<TransactionResult> {
    /** The consumer groups, as transactions need them. */
    public interface Offsets {
        /** Returns why the sender may not commit these offsets, if it may not. */
        Optional<TransactionResult.Refusal> validate(GroupCommand.Commit commit);

        void commit(String group, Map<PartitionId, CommittedOffset> offsets);
    }

    /** Release 0.3.0 proposed the expiry of an id with one transaction after a day, and its entries must replay as they applied. */
    private static final long SINGLE_USE_IDLE_MILLIS = 24 * 3_600_000;

    private final Offsets groups;
    private final long atMillis;
    private Transactions transactions;

    /** @param atMillis the cluster time of the entry, in milliseconds since the epoch */
    public TransactionRules(Transactions before, Offsets groups, long atMillis) {
        this.transactions = before;
        this.groups = groups;
        this.atMillis = atMillis;
    }

    /**
     * Fences every producer, because partitions may know higher epochs and transaction numbers than this state does. Idle ids are
     * forgotten. The others get new producer ids, and their open transactions abort.
     *
     * @param firstProducerId the first of as many unused ids as there are active transactions
     */
    public static Transactions afterLostEntries(Transactions before, long firstProducerId) {
        Transactions after = Transactions.NONE;
        for (Transaction active : before.active()) {
            Transaction ended = active.state().isPrepared()
                    ? active
                    : prepare(active, false, active.producer().next());
            after = after.with(ended.withProducer(new ProducerEpoch(firstProducerId + after.size(), (short) 0))
                    .withPrevious(ProducerEpoch.NONE));
        }
        return after;
    }

    /** Returns the state after the commands so far. */
    public Transactions transactions() {
        return transactions;
    }

    @Override
    public TransactionResult initProducer(TransactionCommand.InitProducer command) {
        Optional<Transaction> known = transactions.get(command.id());
        if (known.isEmpty()) {
            return create(command);
        }
        Transaction before = known.get();
        ProducerEpoch expected = command.expected();
        boolean isCurrent = expected.equals(ProducerEpoch.NONE) || expected.equals(before.producer());
        if (!isCurrent && !expected.equals(before.previous())) {
            return fenced(before, expected);
        }
        if (before.state().isPrepared()) {
            return concurrent(before);
        }
        if (!isCurrent
                && before.producer().epoch() < Short.MAX_VALUE) { // a retry, or the sender's transaction has timed out
            return TransactionResult.of(before);
        }
        if (before.state() == TransactionState.ONGOING) {
            Transaction aborted =
                    prepare(before, false, before.producer().next()).withPrevious(expected);
            store(aborted);
            return concurrent(aborted);
        }
        ProducerEpoch next = successorOf(before.producer(), command.spareProducerId());
        return store(before.withProducer(next)
                .withPrevious(expected)
                .withTimeoutMillis(command.timeoutMillis())
                .withState(TransactionState.EMPTY)
                .withStartMillis(0));
    }

    private TransactionResult create(TransactionCommand.InitProducer command) {
        int idBytes = EncodedSize.utf8Length(command.id());
        if (idBytes == 0 || idBytes > TransactionLimits.ID_BYTES_MAX) {
            return TransactionResult.refused(
                    ErrorCode.INVALID_REQUEST,
                    "the transactional id has " + idBytes + " bytes; give it 1 to " + TransactionLimits.ID_BYTES_MAX);
        }
        if (transactions.size() >= TransactionLimits.IDS_MAX
                || transactions.bytes() >= TransactionLimits.NEW_ID_BYTES_MAX) {
            return TransactionResult.refused(
                    ErrorCode.CONFLICT,
                    "there are " + transactions.size() + " transactional ids of " + transactions.bytes()
                            + " bytes, and the limits are " + TransactionLimits.IDS_MAX + " and "
                            + TransactionLimits.NEW_ID_BYTES_MAX
                            + "; reuse ids, or lower transactional.id.expiration.ms");
        }
        return store(new Transaction(
                command.id(),
                new ProducerEpoch(command.spareProducerId(), (short) 0),
                command.expected(),
                command.timeoutMillis(),
                TransactionState.EMPTY,
                0,
                ProducerEpoch.NONE,
                Set.of(),
                Map.of(),
                0,
                atMillis));
    }

    private static ProducerEpoch successorOf(ProducerEpoch producer, long spareProducerId) {
        return producer.isExhausted() ? new ProducerEpoch(spareProducerId, (short) 0) : producer.next();
    }

    @Override
    public TransactionResult addPartitions(TransactionCommand.AddPartitions command) {
        return asProducer(command.id(), command.producer(), before -> {
            if (contains(before, command)) {
                return TransactionResult.of(before);
            }
            if (command.verifyOnly()) {
                return notAdded(before, "the partition");
            }
            Set<PartitionId> partitions = new HashSet<>(before.partitions());
            partitions.addAll(command.partitions());
            Map<String, Map<PartitionId, CommittedOffset>> offsets = new HashMap<>(before.offsets());
            command.groups().forEach(group -> offsets.putIfAbsent(group, Map.of()));
            return grow(before, before.withPartitions(partitions).withOffsets(offsets));
        });
    }

    /** Returns whether the command's producer has a transaction open that needs no change for it. */
    public static boolean contains(Transaction transaction, TransactionCommand.AddPartitions command) {
        return transaction.state() == TransactionState.ONGOING
                && transaction.producer().equals(command.producer())
                && transaction.partitions().containsAll(command.partitions())
                && transaction.offsets().keySet().containsAll(command.groups());
    }

    @Override
    public TransactionResult stageOffsets(TransactionCommand.StageOffsets command) {
        GroupCommand.Commit commit = command.commit();
        return asProducer(command.id(), command.producer(), before -> {
            if (!command.addsGroup() && !before.offsets().containsKey(commit.group())) {
                return notAdded(before, "the group");
            }
            Optional<TransactionResult.Refusal> refusal = groups.validate(commit);
            if (refusal.isPresent()) {
                return TransactionResult.refused(
                        refusal.get().code(), refusal.get().message());
            }
            Map<PartitionId, CommittedOffset> staged =
                    new HashMap<>(before.offsets().getOrDefault(commit.group(), Map.of()));
            staged.putAll(commit.offsetsAt(atMillis));
            Map<String, Map<PartitionId, CommittedOffset>> offsets = new HashMap<>(before.offsets());
            offsets.put(commit.group(), Map.copyOf(staged));
            return grow(before, before.withOffsets(offsets));
        });
    }

    /** Runs a step if the sender is the id's producer, and its previous transaction is complete. */
    private TransactionResult asProducer(
            String id, ProducerEpoch sender, Function<Transaction, TransactionResult> step) {
        Optional<Transaction> known = transactions.get(id);
        if (known.isEmpty() || !isCurrent(known.get(), sender)) {
            return notOwner(known, sender);
        }
        return known.get().state().isPrepared() ? concurrent(known.get()) : step.apply(known.get());
    }

    private static boolean isCurrent(Transaction transaction, ProducerEpoch sender) {
        return transaction.producer().equals(sender) && sender.epoch() < Short.MAX_VALUE;
    }

    /** Stores a transaction that has more partitions or offsets, and opens it if they are its first. */
    private TransactionResult grow(Transaction before, Transaction grown) {
        int offsetCount = grown.offsetCount() + grown.offsets().size();
        if (Math.max(grown.partitions().size(), offsetCount) > TransactionLimits.PARTITIONS_MAX) {
            return TransactionResult.refused(
                    ErrorCode.CONFLICT,
                    "the transaction would have " + grown.partitions().size() + " partitions and " + offsetCount
                            + " offsets and groups, and the limit is " + TransactionLimits.PARTITIONS_MAX
                            + " of each; abort it, and use smaller ones");
        }
        boolean opens = before.state() != TransactionState.ONGOING;
        if ((opens && transactions.activeCount() >= TransactionLimits.ACTIVE_MAX)
                || transactions.bytes() >= TransactionLimits.BYTES_MAX) {
            return TransactionResult.refused(
                    ErrorCode.OVERLOADED,
                    transactions.activeCount() + " transactions are open and all ids take " + transactions.bytes()
                            + " bytes, and the limits are " + TransactionLimits.ACTIVE_MAX + " and "
                            + TransactionLimits.BYTES_MAX + "; retry when some have ended");
        }
        return store(
                opens
                        ? grown.withState(TransactionState.ONGOING)
                                .withNumber(before.number() + 1)
                                .withStartMillis(atMillis)
                        : grown);
    }

    @Override
    public TransactionResult endTransaction(TransactionCommand.EndTransaction command) {
        Optional<Transaction> known = transactions.get(command.id());
        if (known.isEmpty()) {
            return notOwner(known, command.producer());
        }
        Transaction before = known.get();
        TransactionState state = before.state();
        boolean hasEnded = state.isCommit() || state.isAbort();
        boolean isRetry =
                hasEnded && command.producer().equals(command.bumpsEpoch() ? before.previous() : before.producer());
        if (isRetry) {
            return state.isCommit() == command.commit() ? repeatEnd(before, command) : cannotEnd(before, command);
        }
        if (!isCurrent(before, command.producer())) {
            return notOwner(known, command.producer());
        }
        if (state.isPrepared()) {
            return concurrent(before);
        }
        // With a new epoch, a write that is still on its way cannot open the transaction that is being aborted.
        if (state != TransactionState.ONGOING && (command.commit() || !command.bumpsEpoch())) {
            return cannotEnd(before, command);
        }
        if (command.commit()) {
            new TreeMap<>(before.offsets()).forEach(groups::commit);
        }
        if (!command.bumpsEpoch()) {
            return store(prepare(before, command.commit(), before.producer()));
        }
        Transaction ended = state == TransactionState.ONGOING
                ? prepare(before, command.commit(), before.producer().next())
                : before.withState(TransactionState.COMPLETE_ABORT);
        return store(ended.withProducer(successorOf(before.producer(), command.spareProducerId()))
                .withPrevious(before.producer()));
    }

    /** A timeout can have used the last epoch, with which the producer could not continue. */
    private TransactionResult repeatEnd(Transaction ended, TransactionCommand.EndTransaction command) {
        return command.bumpsEpoch() && ended.producer().epoch() == Short.MAX_VALUE
                ? store(ended.withProducer(successorOf(ended.producer(), command.spareProducerId())))
                : TransactionResult.of(ended);
    }

    private static Transaction prepare(Transaction open, boolean commit, ProducerEpoch marker) {
        return open.withState(commit ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT)
                .withProducer(marker)
                .withMarker(marker)
                .withOffsets(Map.of());
    }

    @Override
    public TransactionResult abortTransaction(TransactionCommand.AbortTransaction command) {
        Optional<Transaction> known = transactions.get(command.id()).filter(each -> each.number() == command.number());
        if (known.isPresent() && known.get().state() == TransactionState.ONGOING) {
            return store(prepare(known.get(), false, known.get().producer().next())
                    .withPrevious(known.get().producer()));
        }
        return known.filter(each -> each.state().isAbort())
                .map(TransactionResult::of)
                .orElseGet(() -> TransactionResult.refused(
                        ErrorCode.INVALID_TRANSACTION_STATE,
                        "transaction " + command.number() + " of the id is not open, so there is nothing to abort"));
    }

    @Override
    public TransactionResult completeTransaction(TransactionCommand.CompleteTransaction command) {
        return transactions
                .get(command.id())
                .filter(each ->
                        each.number() == command.number() && each.state().isPrepared())
                .map(prepared -> store(prepared.withState(
                                prepared.state().isCommit()
                                        ? TransactionState.COMPLETE_COMMIT
                                        : TransactionState.COMPLETE_ABORT)
                        .withMarker(ProducerEpoch.NONE)
                        .withPartitions(Set.of())))
                .orElseGet(() -> TransactionResult.refused(
                        ErrorCode.INVALID_TRANSACTION_STATE,
                        "transaction " + command.number() + " of the id is not prepared"));
    }

    @Override
    public TransactionResult expireId(TransactionCommand.ExpireId command) {
        Optional<Transaction> expired = transactions
                .get(command.id())
                .filter(each -> each.isIdleFor(command.retentionMillis(), atMillis)
                        || (each.number() == 1 && each.isIdleFor(SINGLE_USE_IDLE_MILLIS, atMillis)));
        expired.ifPresent(idle -> transactions = transactions.without(idle));
        return expired.map(TransactionResult::of)
                .orElseGet(() -> TransactionResult.refused(
                        ErrorCode.INVALID_TRANSACTION_STATE, "the id is in use, or has expired before"));
    }

    @CanIgnoreReturnValue
    private TransactionResult store(Transaction changed) {
        transactions = transactions.with(changed.withUsedMillis(atMillis));
        return TransactionResult.of(changed);
    }

    private static TransactionResult notOwner(Optional<Transaction> known, ProducerEpoch sender) {
        return known.filter(each -> each.producer().producerId() == sender.producerId())
                .map(each -> fenced(each, sender))
                .orElseGet(() -> TransactionResult.refused(
                        ErrorCode.UNKNOWN_TRANSACTIONAL_ID,
                        "the transactional id does not belong to producer " + sender.producerId()
                                + ": it has expired, or another producer has it; create a new producer"));
    }

    private static TransactionResult fenced(Transaction transaction, ProducerEpoch sender) {
        return TransactionResult.refused(
                ErrorCode.PRODUCER_FENCED,
                "the transactional id belongs to " + transaction.producer() + ", not to " + sender
                        + (sender.equals(transaction.previous())
                                ? ": the sender's transaction has ended, for example by its timeout; abort it, and begin another one"
                                : ": another process uses the id; stop one of them"));
    }

    private static TransactionResult concurrent(Transaction transaction) {
        return TransactionResult.refused(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                "the previous transaction of the id is still being completed in "
                        + transaction.partitions().size() + " partitions; retry in a moment");
    }

    private static TransactionResult notAdded(Transaction transaction, String what) {
        return TransactionResult.refused(
                ErrorCode.TRANSACTION_ABORTABLE,
                what + " is not part of an open transaction of the id, whose state is "
                        + transaction.state().kafkaName() + "; abort, and begin another one");
    }

    private static TransactionResult cannotEnd(Transaction transaction, TransactionCommand.EndTransaction command) {
        return TransactionResult.refused(
                ErrorCode.INVALID_TRANSACTION_STATE,
                "the transaction cannot " + (command.commit() ? "commit" : "abort") + " in the state "
                        + transaction.state().kafkaName()
                        + (transaction.state().isAbort()
                                ? ", which its timeout of " + transaction.timeoutMillis() + " ms may have caused"
                                : "")
                        + "; begin another one");
    }
}

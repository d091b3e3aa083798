package io.flotilla.chaos.check.mutation;

import static io.flotilla.chaos.check.core.CheckId.C1;
import static io.flotilla.chaos.check.core.CheckId.C10;
import static io.flotilla.chaos.check.core.CheckId.C11;
import static io.flotilla.chaos.check.core.CheckId.C15;
import static io.flotilla.chaos.check.core.CheckId.C16;
import static io.flotilla.chaos.check.core.CheckId.C19;
import static io.flotilla.chaos.check.core.CheckId.C2;
import static io.flotilla.chaos.check.core.CheckId.C3;
import static io.flotilla.chaos.check.core.CheckId.C4;
import static io.flotilla.chaos.check.core.CheckId.C5;
import static io.flotilla.chaos.check.core.CheckId.C6;
import static io.flotilla.chaos.check.core.CheckId.C7;
import static io.flotilla.chaos.check.core.CheckId.C8;
import static io.flotilla.chaos.check.core.CheckId.C9;
import static io.flotilla.chaos.check.mutation.SyntheticHistory.EXPIRING;
import static io.flotilla.chaos.check.mutation.SyntheticHistory.PLAIN;
import static io.flotilla.chaos.check.mutation.SyntheticHistory.TIMED;
import static io.flotilla.chaos.check.mutation.SyntheticHistory.TRIMMED;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.BoundRead;
import io.flotilla.chaos.history.Event.FinalBounds;
import io.flotilla.chaos.history.Event.FinalRead;
import io.flotilla.chaos.history.Event.Polled;
import io.flotilla.chaos.history.Event.PositionSet;
import io.flotilla.chaos.history.Event.SendCompleted;
import io.flotilla.chaos.history.Event.SendInvoked;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.Records;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.TreeMap;

/** Mutations that corrupt the log of a partition, or reads of it. */
final class LogMutations {
    private static final int STRANGER = 900_000;
    private static final PartitionName FIRST = new PartitionName(PLAIN, 0);

    private LogMutations() {}

    static List<Mutation> all() {
        return List.of(
                Mutation.of("a final record is missing", LogMutations::dropFinalRecord, C1, C6, C11),
                Mutation.of("an acknowledged send is nowhere", LogMutations::lostSend, C1),
                Mutation.of(
                        "a final record has a value never sent", LogMutations::changeFinalValue, C1, C2, C5, C11, C16),
                Mutation.of("a poll has a foreign record", LogMutations::foreignInPoll, C2, C5, C11),
                Mutation.of("a replica has a foreign record", LogMutations::foreignInReplica, C2, C5, C16),
                Mutation.of("the value of a failed send is there", LogMutations::failedSendVisible, C3),
                Mutation.of("a value is stored twice", LogMutations::duplicate, C4),
                Mutation.of("two acknowledgements have swapped offsets", LogMutations::swapAcks, C1, C5),
                Mutation.of("a replica has a gap", LogMutations::gapInReplica, C6),
                Mutation.of("a later send has a lower offset", LogMutations::laterSendLower, C7),
                Mutation.of("a producer's values are reordered", LogMutations::reorderProducer, C8),
                Mutation.of("a poll skips a record", LogMutations::skipInPoll, C9),
                Mutation.of("a poll returns records again", LogMutations::pollAgain, C9),
                Mutation.of("an end is stale", LogMutations::staleEnd, C10),
                Mutation.of("a high watermark was beyond the log", LogMutations::endBeyondLog, C10),
                Mutation.of("a metric is beyond the log", LogMutations::metricBeyondLog, C10),
                Mutation.of("a polled record is rolled back", LogMutations::rollback, C11),
                Mutation.of("a log start goes back", LogMutations::startGoesBack, C15),
                Mutation.of("a removed record is read", LogMutations::removedRecordRead, C15),
                Mutation.of("records are removed too early", LogMutations::removedTooEarly, C15),
                Mutation.of("records are removed when a clock jumps", LogMutations::removedByJump, C15, C19),
                Mutation.of("replicas have other digests", LogMutations::otherDigest, C16),
                Mutation.of("the files of a replica are gone", LogMutations::unreadableReplica, C16),
                Mutation.of("a replica has another record", LogMutations::otherRecordInReplica, C5, C16),
                Mutation.of("an append time goes back", LogMutations::timeGoesBack, C19));
    }

    private static void dropFinalRecord(MutableHistory history) {
        MutableHistory.Acked send = history.ackedAndPolled(PLAIN);
        history.finalRecords(
                send.partition(), FinalRead.FROM_LEADER, records -> MutableHistory.without(records, send.offset()));
    }

    private static void lostSend(MutableHistory history) {
        long end = history.phase("final");
        long offset = history.first(FinalBounds.class, 0, any -> any.partition().equals(FIRST))
                .logEnd();
        history.add(
                new SendInvoked(end - 2, 1L << 30, 70, FIRST, STRANGER, 0, 1),
                new SendCompleted(end - 1, 1L << 30, 70, Outcome.OK, offset, ""));
    }

    private static void changeFinalValue(MutableHistory history) {
        MutableHistory.Acked send = history.ackedAndPolled(PLAIN);
        history.finalRecords(
                send.partition(),
                FinalRead.FROM_LEADER,
                records -> MutableHistory.with(records, send.offset(), STRANGER, 5));
    }

    private static void foreignInPoll(MutableHistory history) {
        Polled poll =
                history.first(Polled.class, 0.3, any -> any.partition().topic().equals(PLAIN));
        history.replace(
                poll,
                MutableHistory.with(
                        poll, MutableHistory.with(poll.records(), poll.records().offset(0), Records.FOREIGN, 0)));
    }

    private static void foreignInReplica(MutableHistory history) {
        MutableHistory.Acked send = history.ackedAndPolled(PLAIN);
        history.finalRecords(
                send.partition(), 2, records -> MutableHistory.with(records, send.offset(), Records.FOREIGN, 0));
    }

    private static void failedSendVisible(MutableHistory history) {
        SendCompleted sent = history.ackedAndPolled(PLAIN).completed();
        history.replace(
                sent, new SendCompleted(sent.nanos(), sent.op(), sent.process(), Outcome.FAIL, -1, "THROTTLED"));
    }

    private static void duplicate(MutableHistory history) {
        MutableHistory.Acked send = history.ackedAndPolled(PLAIN);
        for (FinalBounds bounds :
                history.all(FinalBounds.class, any -> any.partition().equals(send.partition()))) {
            history.replace(
                    bounds,
                    new FinalBounds(
                            bounds.nanos(),
                            bounds.partition(),
                            bounds.node(),
                            bounds.logStart(),
                            bounds.logEnd() + 1,
                            bounds.digest()));
            history.finalRecords(send.partition(), bounds.node(), records -> {
                int last = records.size() - 1;
                return records.offset(last) + 1 < bounds.logEnd()
                        ? records
                        : MutableHistory.copy(records)
                                .add(
                                        bounds.logEnd(),
                                        send.invoked().producer(),
                                        send.invoked().sequence(),
                                        records.timestamp(last));
            });
        }
    }

    /**
     * Swaps the offsets of two producers' adjacent records that were in flight together and acknowledged in reverse
     * order.
     */
    private static void swapAcks(MutableHistory history) {
        for (MutableHistory.Acked one : history.acked()) {
            for (MutableHistory.Acked other : history.acked()) {
                boolean neighbours = one.partition().equals(other.partition()) && one.offset() + 1 == other.offset();
                if (neighbours
                        && !one.partition().topic().equals(TRIMMED)
                        && one.invoked().producer() != other.invoked().producer()
                        && other.completed().nanos() < one.completed().nanos()
                        && other.invoked().nanos() < one.completed().nanos()) {
                    history.replace(one.completed(), MutableHistory.at(one.completed(), other.offset()));
                    history.replace(other.completed(), MutableHistory.at(other.completed(), one.offset()));
                    return;
                }
            }
        }
        throw new NoSuchElementException("no neighbours that were acknowledged in the other order");
    }

    private static void gapInReplica(MutableHistory history) {
        MutableHistory.Acked send = history.ackedAndPolled(PLAIN);
        history.finalRecords(send.partition(), 1, records -> MutableHistory.without(records, send.offset()));
    }

    /** Lets a send begin only when its successor in the log was acknowledged. */
    private static void laterSendLower(MutableHistory history) {
        for (MutableHistory.Acked low : history.acked()) {
            for (MutableHistory.Acked high : history.acked()) {
                if (low.partition().equals(high.partition())
                        && low.offset() < high.offset()
                        && high.completed().nanos() + 1 < low.completed().nanos()
                        && low.invoked().nanos() < high.completed().nanos()
                        && isLastInvoked(history, low, low.completed().nanos())) {
                    SendInvoked sent = low.invoked();
                    history.replace(
                            sent,
                            new SendInvoked(
                                    high.completed().nanos() + 1,
                                    sent.op(),
                                    sent.process(),
                                    sent.partition(),
                                    sent.producer(),
                                    sent.sequence(),
                                    sent.bytes()));
                    return;
                }
            }
        }
        throw new NoSuchElementException("no send that was overtaken");
    }

    private static boolean isLastInvoked(MutableHistory history, MutableHistory.Acked send, long until) {
        return history.all(
                        SendInvoked.class,
                        other -> other.producer() == send.invoked().producer()
                                && other.sequence() > send.invoked().sequence()
                                && other.nanos() < until)
                .isEmpty();
    }

    /** Swaps two values of one producer everywhere, both in flight at once and acknowledged one right after the other. */
    private static void reorderProducer(MutableHistory history) {
        for (int i = 0; i + 1 < history.acked().size(); i++) {
            MutableHistory.Acked one = history.acked().get(i);
            MutableHistory.Acked next = history.acked().get(i + 1);
            if (one.partition().equals(next.partition())
                    && one.invoked().producer() == next.invoked().producer()
                    && one.offset() + 1 == next.offset()
                    && nothingBetween(history, one, next)) {
                history.replace(one.completed(), MutableHistory.at(one.completed(), next.offset()));
                history.replace(next.completed(), MutableHistory.at(next.completed(), one.offset()));
                history.finalRecords(one.partition(), -1, records -> swapped(records, one, next));
                history.polledRecords(one.partition(), records -> swapped(records, one, next));
                return;
            }
        }
        throw new NoSuchElementException("no two sends that were acknowledged one right after the other");
    }

    private static boolean nothingBetween(MutableHistory history, MutableHistory.Acked one, MutableHistory.Acked next) {
        return history.events().stream()
                .filter(event -> event.nanos() > one.completed().nanos()
                        && event.nanos() < next.completed().nanos())
                .noneMatch(event -> (event instanceof SendInvoked sent
                                && sent.partition().equals(one.partition()))
                        || (event instanceof BoundRead read && read.partition().equals(one.partition())));
    }

    private static Records swapped(Records records, MutableHistory.Acked one, MutableHistory.Acked next) {
        Records half = MutableHistory.with(
                records, one.offset(), next.invoked().producer(), next.invoked().sequence());
        return MutableHistory.with(
                half, next.offset(), one.invoked().producer(), one.invoked().sequence());
    }

    private static void skipInPoll(MutableHistory history) {
        Polled poll = history.first(
                Polled.class,
                0.3,
                any -> any.partition().topic().equals(PLAIN) && any.records().size() > 3);
        history.replace(
                poll,
                MutableHistory.with(
                        poll,
                        MutableHistory.without(poll.records(), poll.records().offset(1))));
    }

    private static void pollAgain(MutableHistory history) {
        Polled poll =
                history.first(Polled.class, 0.3, any -> any.partition().topic().equals(PLAIN));
        history.add(MutableHistory.with(poll, poll.records()));
    }

    private static void staleEnd(MutableHistory history) {
        BoundRead read = history.first(
                BoundRead.class,
                0.3,
                any -> any.end() && any.offset() > 10 && any.partition().topic().equals(PLAIN));
        history.replace(
                read, new BoundRead(read.nanos(), read.startNanos(), read.process(), read.partition(), true, 3));
    }

    private static void endBeyondLog(MutableHistory history) {
        long end = history.phase("final");
        history.add(new BoundRead(end - 1, end - 2, 50, FIRST, true, Integer.MAX_VALUE));
    }

    private static void metricBeyondLog(MutableHistory history) {
        long end = history.phase("final");
        history.add(new Event.MetricRead(end - 1, end - 2, 1, "flotilla_high_watermark", FIRST, Integer.MAX_VALUE));
    }

    private static void rollback(MutableHistory history) {
        long end = history.phase("final");
        long offset = history.first(FinalBounds.class, 0, any -> any.partition().equals(FIRST))
                .logEnd();
        history.add(
                new SendInvoked(end - 3, 1L << 30, 70, FIRST, STRANGER, 0, 1),
                new Polled(end - 1, end - 2, 9_000, FIRST, new Records().add(offset, STRANGER, 0, 0)));
    }

    private static void startGoesBack(MutableHistory history) {
        BoundRead read = history.first(
                BoundRead.class,
                0.5,
                any -> !any.end() && any.offset() > 0 && any.partition().topic().equals(TRIMMED));
        history.replace(
                read, new BoundRead(read.nanos(), read.startNanos(), read.process(), read.partition(), false, 0));
    }

    private static void removedRecordRead(MutableHistory history) {
        Polled poll =
                history.first(Polled.class, 0, any -> any.partition().topic().equals(TRIMMED));
        long end = history.phase("final");
        history.add(
                new PositionSet(end - 3, 9_000, poll.partition(), poll.records().offset(0)),
                new Polled(end - 1, end - 2, 9_000, poll.partition(), poll.records()));
    }

    private static void removedTooEarly(MutableHistory history) {
        MutableHistory.Acked send = history.ackedAndPolled(EXPIRING);
        long nanos = send.completed().nanos() + 1_000_000;
        history.add(new BoundRead(nanos, nanos - 1, 50, send.partition(), false, send.offset() + 1));
        history.events()
                .removeIf(event -> event instanceof BoundRead read
                        && read.partition().equals(send.partition())
                        && read.nanos() > nanos);
        finalStart(history, send.partition(), send.offset() + 1);
    }

    private static void finalStart(MutableHistory history, PartitionName partition, long start) {
        for (FinalBounds bounds :
                history.all(FinalBounds.class, any -> any.partition().equals(partition))) {
            history.replace(
                    bounds,
                    new FinalBounds(bounds.nanos(), partition, bounds.node(), start, bounds.logEnd(), bounds.digest()));
        }
    }

    private static void removedByJump(MutableHistory history) {
        removedTooEarly(history);
        long nanos = history.ackedAndPolled(EXPIRING).completed().nanos();
        for (String phase : List.of("armed", "verified")) {
            history.add(new Event.FaultStep(nanos, 99, "N20", phase, List.of(2), new TreeMap<>(), "+1 h"));
        }
        history.add(new Event.FaultStep(nanos + 10_000_000, 99, "N20", "disarmed", List.of(2), new TreeMap<>(), ""));
    }

    private static void otherDigest(MutableHistory history) {
        FinalBounds bounds = history.first(FinalBounds.class, 0, any -> any.node() == 2);
        history.replace(
                bounds,
                new FinalBounds(bounds.nanos(), bounds.partition(), 2, bounds.logStart(), bounds.logEnd(), "another"));
    }

    private static void unreadableReplica(MutableHistory history) {
        FinalBounds bounds = history.first(FinalBounds.class, 0, any -> any.node() == 2);
        history.replace(
                bounds, new FinalBounds(bounds.nanos(), bounds.partition(), 2, bounds.logStart(), bounds.logEnd(), ""));
        history.finalRecords(bounds.partition(), 2, records -> new Records());
    }

    private static void otherRecordInReplica(MutableHistory history) {
        MutableHistory.Acked send = history.ackedAndPolled(PLAIN);
        MutableHistory.Acked other = history.acked().stream()
                .filter(any -> any.partition().equals(send.partition()) && any.offset() != send.offset())
                .findFirst()
                .orElseThrow();
        history.finalRecords(
                send.partition(),
                3,
                records -> MutableHistory.with(
                        records,
                        send.offset(),
                        other.invoked().producer(),
                        other.invoked().sequence()));
    }

    private static void timeGoesBack(MutableHistory history) {
        FinalRead read =
                history.first(FinalRead.class, 0, any -> any.partition().topic().equals(TIMED) && any.node() == 2);
        var changed = new Records();
        for (int i = 0; i < read.records().size(); i++) {
            long timestamp = read.records().timestamp(i) + (i == 0 ? 10_000_000 : 0);
            changed.add(
                    read.records().offset(i),
                    read.records().producer(i),
                    read.records().sequence(i),
                    timestamp);
        }
        history.replace(read, new FinalRead(read.nanos(), read.partition(), read.node(), changed));
    }
}

package io.flotilla.chaos.check.log;

import io.flotilla.chaos.check.cluster.LivenessCheck;
import io.flotilla.chaos.check.cluster.VacuityCheck;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.history.Event.KeyChosen;
import io.flotilla.chaos.history.Event.SendCompleted;
import io.flotilla.chaos.history.Event.SendInvoked;
import io.flotilla.chaos.history.Outcome;

/**
 * Matches the invocations and completions of sends, stores them for the second pass, and checks real-time order (C7): a
 * send that was acknowledged before another began has the lower offset. That is linearizability for the appends to a
 * log. Sends with an unknown outcome are not checked, but may have been stored.
 */
public final class SendCheck {
    private static final long NO_FLOOR = -1;

    private final PartitionHistories partitionHistories;
    private final Producers producers;
    private final RetentionCheck retention;
    private final LivenessCheck liveness;
    private final VacuityCheck vacuity;
    private final Violations violations;
    private final OpenSends open = new OpenSends();

    public SendCheck(
            PartitionHistories partitionHistories,
            Producers producers,
            RetentionCheck retention,
            LivenessCheck liveness,
            VacuityCheck vacuity,
            Violations violations) {
        this.partitionHistories = partitionHistories;
        this.producers = producers;
        this.retention = retention;
        this.liveness = liveness;
        this.vacuity = vacuity;
        this.violations = violations;
    }

    public void accept(SendInvoked send) {
        PartitionHistory partition = partitionHistories.of(send.partition());
        long value = ValueId.of(send.producer(), send.sequence());
        // A value that is sent again may have been stored by the first attempt, before what was acknowledged since.
        long floor = producers.isNew(send.producer(), send.sequence()) ? partition.ackedMax : NO_FLOOR;
        open.put(send.process(), send.op(), partition, value, floor, send.nanos());
        liveness.sendInvoked(partition.name, send.nanos(), send.process());
    }

    public void accept(KeyChosen chosen) {
        partitionHistories
                .of(chosen.partition())
                .keys
                .add(
                        ValueId.of(chosen.producer(), chosen.sequence()),
                        CompactionAudit.pack(chosen.key(), chosen.tombstone()));
    }

    public void accept(SendCompleted sent) {
        if (!open.remove(sent.process(), sent.op())) {
            violations.unknown(CheckId.C22, "a send has ended that never began: the history is incomplete");
            return;
        }
        PartitionHistory partition = open.partition();
        liveness.sendCompleted(partition.name, sent, open.invokedNanos());
        vacuity.sendCompleted(sent);
        if (sent.outcome() == Outcome.OK) {
            violations.checked(CheckId.C7);
            if (sent.offset() <= open.floor()) {
                violations.add(
                        CheckId.C7,
                        sent.nanos(),
                        partition.name,
                        sent.offset(),
                        open.value(),
                        "acknowledged at offset " + sent.offset() + ", but offset " + open.floor()
                                + " was acknowledged before the send began");
            }
            partition.acked(open.value(), sent.offset());
            partition.committed.raise(sent.nanos(), sent.offset());
            retention.acked(partition.name, sent.offset(), open.invokedNanos());
        } else {
            partition.sends.add(
                    ValueId.flagged(open.value(), PartitionHistory.ACKED),
                    sent.outcome() == Outcome.FAIL ? PartitionHistory.FAILED : PartitionHistory.MAYBE);
        }
    }

    public void end() {
        open.forEach((partition, value, nanos, process) -> {
            partition.sends.add(ValueId.flagged(value, PartitionHistory.ACKED), PartitionHistory.MAYBE);
            liveness.sendLeftOpen(partition.name, nanos, process);
        });
    }

    public int openCount() {
        return open.size();
    }
}

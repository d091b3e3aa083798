package io.flotilla.chaos.check.recreation;

import io.flotilla.chaos.check.core.Check;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.check.core.FaultTimeline;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.check.log.Producers;
import io.flotilla.chaos.check.recreation.Recoveries.Step;
import io.flotilla.chaos.check.recreation.Send.Value;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.PhaseBegan;
import io.flotilla.chaos.history.Event.Polled;
import io.flotilla.chaos.history.Event.Scanned;
import io.flotilla.chaos.history.Event.SendCompleted;
import io.flotilla.chaos.history.Event.SendInvoked;
import io.flotilla.chaos.history.Event.TopicCreated;
import io.flotilla.chaos.history.Event.TopicDeleting;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.Records;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Follows the recreated topic through its incarnations. It keeps the sends of the current incarnation, and those whose
 * outcome is unknown, since they may be stored at any later time.
 */
public final class RecreationCheck implements Check {
    private final Producers producers;
    private final Violations violations;
    private final Recoveries recoveries;
    private final Map<Long, Send> openByOp = new HashMap<>();
    private final Map<Value, Send> sends = new LinkedHashMap<>();
    private String topic = "";
    private @Nullable Incarnation current;
    private int incarnations;
    private long healedNanos = Long.MAX_VALUE;
    private long trafficEndNanos = -1;

    public RecreationCheck(
            Producers producers, FaultTimeline faultTimeline, CheckerSettings settings, Violations violations) {
        this.producers = producers;
        this.violations = violations;
        this.recoveries = new Recoveries(faultTimeline, settings, violations);
    }

    /** Returns whether an event is a send or poll of the recreated topic, which the checks of other topics must not get. */
    public boolean owns(Event event) {
        if (current == null) {
            return false;
        }
        if (event instanceof SendInvoked send) {
            return send.partition().topic().equals(topic);
        }
        if (event instanceof SendCompleted sent) {
            return openByOp.containsKey(sent.op());
        }
        return event instanceof Polled polled && polled.partition().topic().equals(topic);
    }

    @Override
    public void accept(Event event) {
        if (event instanceof TopicCreated created) {
            created(created);
        } else if (event instanceof PhaseBegan began && began.phase().equals("healed")) {
            healedNanos = began.nanos();
        } else if (event instanceof PhaseBegan began && began.phase().equals("final")) {
            trafficEndNanos = began.nanos();
        } else if (current != null) {
            accept(current, event);
        }
    }

    private void created(TopicCreated created) {
        topic = created.topic();
        current = new Incarnation(created, current == null ? Long.MAX_VALUE : current.end(), violations);
        incarnations++;
        recoveries.complete(Step.CREATION, created.nanos());
        recoveries.begin(Step.IDEMPOTENT_SEND, created.nanos());
        recoveries.begin(Step.PLAIN_SEND, created.nanos());
        recoveries.begin(Step.POLL, created.nanos());
    }

    private void accept(Incarnation incarnation, Event event) {
        if (event instanceof SendInvoked invoked) {
            var value = new Value(invoked.producer(), invoked.sequence());
            var send = new Send(value, producers.isIdempotent(invoked.producer()), invoked.nanos());
            openByOp.put(invoked.op(), send);
            sends.put(value, send);
        } else if (event instanceof SendCompleted sent) {
            completed(incarnation, sent);
        } else if (event instanceof Polled polled && owns(polled)) {
            polled(incarnation, polled);
        } else if (event instanceof Scanned scan) {
            incarnation.audit(scan, sends);
            recoveries.complete(Step.SCAN, scan.nanos());
        } else if (event instanceof TopicDeleting deleting) {
            sends.values().removeIf(send -> send.outcome != Outcome.INFO); // none of these may be in the successor
            recoveries.begin(Step.CREATION, deleting.nanos());
        }
    }

    private void completed(Incarnation incarnation, SendCompleted sent) {
        Send send = openByOp.remove(sent.op());
        if (send != null) {
            send.complete(sent);
            if (send.outcome == Outcome.OK && incarnation.precedes(send)) {
                recoveries.complete(send.idempotent ? Step.IDEMPOTENT_SEND : Step.PLAIN_SEND, sent.nanos());
            }
        }
    }

    /** A consumer may return records of the deleted topic that it had fetched before. */
    private void polled(Incarnation incarnation, Polled polled) {
        Records records = polled.records();
        for (int i = 0; i < records.size(); i++) {
            Value value = Value.at(records, i);
            Send send = sends.get(value);
            if (value.producer() == Records.FOREIGN) {
                violations.add(
                        CheckId.C2,
                        polled.nanos(),
                        polled.partition() + ": " + value + " was polled at offset " + records.offset(i));
            } else if (send != null && incarnation.precedes(send)) {
                incarnation.polled(send, records.offset(i));
                recoveries.complete(Step.POLL, polled.nanos());
            }
        }
    }

    @Override
    public void end() {
        if (incarnations == 0 || trafficEndNanos < 0) { // VacuityCheck reports a history that is cut short
            return;
        }
        recoveries.end(healedNanos, trafficEndNanos);
        if (incarnations == 1) {
            violations.add(CheckId.C22, -1, "topic " + topic + " was never recreated");
        }
    }
}

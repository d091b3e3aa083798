package io.flotilla.chaos.check.recreation;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.check.recreation.Send.Value;
import io.flotilla.chaos.history.Event.Scanned;
import io.flotilla.chaos.history.Event.TopicCreated;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.Records;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One incarnation of the topic, from its creation to the scan that precedes its deletion.
 *
 * <p>A send that overlaps a recreation may be stored in either incarnation or, after a retry, in both. A later send
 * belongs to the new one, with one exception: brokers learn of a deletion asynchronously, so the deleted topic may still
 * accept a record. That is recognized by an offset beyond the deleted topic's scan, from a producer that has not reached
 * the new topic yet.
 */
final class Incarnation {
    private record Poll(Send send, long offset) {}

    private final TopicCreated created;
    private final long predecessorEnd;
    private final Violations violations;
    private final List<Poll> polls = new ArrayList<>();
    private final Map<Long, Value> byOffset = new HashMap<>();
    private final Set<Value> stored = new HashSet<>();

    /** When the idempotent producer ({@code true}) and the other one first got an acknowledgment from this topic. */
    private final Map<Boolean, Long> reachedNanos = new HashMap<>();

    private long end = Long.MAX_VALUE;

    /** @param predecessorEnd where the scan of the deleted topic ended; {@link Long#MAX_VALUE} if there was none */
    Incarnation(TopicCreated created, long predecessorEnd, Violations violations) {
        this.created = created;
        this.predecessorEnd = predecessorEnd;
        this.violations = violations;
    }

    /** Returns where the scan ended, or {@link Long#MAX_VALUE} before it. */
    long end() {
        return end;
    }

    boolean precedes(Send send) {
        return created.nanos() <= send.invokedNanos;
    }

    void polled(Send send, long offset) {
        polls.add(new Poll(send, offset));
    }

    /** @param sends all that may be stored here: none that was acknowledged before the predecessor's deletion began */
    void audit(Scanned scan, Map<Value, Send> sends) {
        end = scan.logEnd();
        Records records = scan.records();
        for (int i = 0; i < records.size(); i++) {
            checkStored(scan, records.offset(i), Value.at(records, i), sends);
        }
        violations.checked(CheckId.C6);
        if (records.size() != end || byOffset.size() != end) {
            report(CheckId.C6, scan, records.size() + " records were read from the offsets [0, " + end + ")");
        }
        List<Send> acknowledged = sends.values().stream()
                .filter(send -> send.outcome == Outcome.OK && precedes(send))
                .toList();
        acknowledged.stream()
                .filter(send -> send.value.equals(byOffset.get(send.offset)))
                .forEach(send -> reachedNanos.merge(send.idempotent, send.completedNanos, Math::min));
        for (Send send : acknowledged) {
            if (send.completedNanos <= scan.startNanos() || send.offset < end) {
                checkAt(CheckId.C1, scan, send, send.offset, "acknowledged");
            }
        }
        for (Poll poll : polls) {
            if (poll.offset < end) {
                checkAt(CheckId.C11, scan, poll.send, poll.offset, "polled");
            }
        }
        violations.note(CheckId.C1, "incarnations of a recreated topic");
    }

    private void checkStored(Scanned scan, long offset, Value value, Map<Value, Send> sends) {
        byOffset.put(offset, value);
        boolean first = stored.add(value);
        Send send = sends.get(value);
        violations.checked(CheckId.C2);
        violations.checked(CheckId.C3);
        violations.checked(CheckId.C4);
        if (send == null) {
            report(CheckId.C2, scan, "offset " + offset + " has " + value + ", of a deleted topic or never sent");
        } else if (send.outcome == Outcome.FAIL) {
            report(CheckId.C3, scan, "offset " + offset + " has " + value + ", whose send failed");
        } else if (!first && send.idempotent) {
            report(CheckId.C4, scan, "offset " + offset + " repeats " + value + " of an idempotent producer");
        } else if (!first) {
            violations.note(CheckId.C4, "duplicates without idempotence in a recreated topic");
        }
    }

    private void checkAt(CheckId id, Scanned scan, Send send, long offset, String verb) {
        violations.checked(id);
        Value found = byOffset.get(offset);
        if (send.value.equals(found)) {
            return;
        }
        if (offset >= predecessorEnd
                && send.invokedNanos < reachedNanos.getOrDefault(send.idempotent, Long.MAX_VALUE)) {
            violations.note(id, "records " + verb + " in a topic that had just been deleted");
        } else {
            String instead = found == null ? "no record" : found.toString();
            report(id, scan, send.value + " was " + verb + " at offset " + offset + ", which has " + instead);
        }
    }

    private void report(CheckId id, Scanned scan, String text) {
        violations.add(id, scan.nanos(), scan.partition() + " with topic id " + created.topicId() + ": " + text);
    }
}

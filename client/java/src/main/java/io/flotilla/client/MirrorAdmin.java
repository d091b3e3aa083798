package io.flotilla.client;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Describes and promotes mirror topics, which have the records and offsets of a topic in another cluster and reject other writers.
 * {@code flotilla mirror run} creates and writes them.
 *
 * <p>Threading: thread-safe; calls block.
 */
public interface MirrorAdmin {
    /** The topic setting that makes a topic a mirror topic. Its value is the id of the source's topic. */
    String SOURCE_SETTING = "mirror.source.topic.id";

    /** Returns the mirror topics that the caller may describe. Brokers of 0.3.0 and older have none. */
    Status status();

    /**
     * Makes mirror topics writable, and returns once the brokers that respond accept records for them. Records that have not been
     * copied stay in the source; {@code flotilla mirror promote} checks that there are none. A topic that is writable already is
     * not an error.
     *
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC, or TIMEOUT if a broker does not learn of it in time
     */
    void promote(Collection<String> topics);

    /**
     * @param topics sorted by name
     * @param problems what the running mirrors cannot copy, such as a topic or a setting
     */
    record Status(List<Topic> topics, List<String> problems) {
        public Status {
            topics = List.copyOf(topics);
            problems = List.copyOf(problems);
        }
    }

    /**
     * A mirror topic.
     *
     * @param unreportedFor the time since its mirror last reported to the responding broker, which it does every second
     * @param progress the last report; empty if there was none since that broker started
     */
    record Topic(String name, String sourceTopicId, Duration unreportedFor, Optional<Progress> progress) {
        /** A mirror that has not reported for this long counts as not running. */
        public static final Duration UNREPORTED_MAX = Duration.ofSeconds(30);

        public State state() {
            if (unreportedFor.compareTo(UNREPORTED_MAX) > 0) {
                return State.NOT_RUNNING;
            }
            return progress.map(known -> known.stoppedCount() > 0
                            ? State.STOPPED
                            : known.catchingUp() ? State.CATCHING_UP : State.FOLLOWING)
                    .orElse(State.UNKNOWN);
        }

        /** Returns a time such that every record is copied that the source had committed this long ago. */
        public Optional<Duration> lag() {
            return progress.map(known -> known.lag().plus(unreportedFor));
        }
    }

    /** The state of a mirror topic. */
    enum State {
        /** The responding broker has no report yet. */
        UNKNOWN,
        /** The mirror has not yet reached the source's end since it started. */
        CATCHING_UP,
        FOLLOWING,
        /** The mirror cannot follow a partition. */
        STOPPED,
        NOT_RUNNING
    }

    /**
     * How far a mirror has copied a topic.
     *
     * @param source the bootstrap address of the source
     * @param sourceOffsets the number of committed offsets that the source retains, in all partitions
     * @param lagOffsets the number of them that are not copied yet
     * @param lag as {@link Topic#lag}, at the time of the report; during the first copy, the time since that began
     * @param stopped at most ten of the {@code stoppedCount} partitions that cannot be followed
     * @param tombstoneAgeMax no tombstone that the topic still needs is older; empty if that is unknown
     */
    record Progress(
            String source,
            long sourceOffsets,
            long lagOffsets,
            Duration lag,
            boolean catchingUp,
            int stoppedCount,
            List<StoppedPartition> stopped,
            Optional<Duration> tombstoneAgeMax) {
        public Progress {
            stopped = List.copyOf(stopped);
        }

        /** Returns the part of the source's offsets that is copied, from 0 to 1. */
        public double copiedFraction() {
            return sourceOffsets <= 0 ? 1 : Math.max(0, 1 - (double) lagOffsets / sourceOffsets);
        }
    }

    /** @param reason the cause and the remedy */
    record StoppedPartition(int partition, String reason) {}
}

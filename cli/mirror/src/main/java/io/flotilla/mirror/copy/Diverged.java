package io.flotilla.mirror.copy;

import io.flotilla.mirror.compare.Difference;

/** A partition cannot follow its source. The message has the cause and the remedy. */
public final class Diverged extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Diverged(String cause, String topic) {
        super(cause + "; to copy it again, run 'flotilla topic delete " + topic
                + "', or keep it with 'flotilla mirror promote --force " + topic + "'");
    }

    public static Diverged recreated(String topic) {
        return new Diverged("the source has another topic named " + topic + " than the one that was copied", topic);
    }

    public static Diverged deleted(String topic) {
        return new Diverged("the source has no topic " + topic + " anymore", topic);
    }

    static Diverged at(Difference difference, String topic) {
        return new Diverged(
                difference
                        + (difference.kind() == Difference.Kind.UNDELETED
                                ? ", so its tombstone has expired before it was copied"
                                : ", so the source has been truncated or replaced"),
                topic);
    }
}

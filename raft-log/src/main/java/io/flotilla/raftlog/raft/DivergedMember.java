package io.flotilla.raftlog.raft;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a member's history conflicts with its group's, as after a restore from copies of different ages. The member
 * must rejoin, and its state machine must be replaced too.
 */
public final class DivergedMember extends DamagedMember {
    private static final long serialVersionUID = 1;
    private static final int CAUSES_MAX = 16;

    private final String conflict;

    /**
     * @param other names the member that has the group's history
     * @param conflict how the two differ
     */
    public DivergedMember(String other, String conflict) {
        super("this replica has diverged from " + other + ": " + conflict
                + ". Some brokers were probably restored from an older copy than others. The replica moves its files to"
                + " the quarantine and rejoins, and what only it has is no longer served");
        this.conflict = conflict;
    }

    public String conflict() {
        return conflict;
    }

    /** Finds an exception of this type among a failure and its causes. */
    public static Optional<DivergedMember> in(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .filter(DivergedMember.class::isInstance)
                .map(DivergedMember.class::cast)
                .findFirst();
    }
}

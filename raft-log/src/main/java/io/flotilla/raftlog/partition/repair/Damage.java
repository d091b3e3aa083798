package io.flotilla.raftlog.partition.repair;

import io.flotilla.raftlog.index.FailedIndex;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.DamagedState;
import io.flotilla.raftlog.raft.StoppedMember;
import io.flotilla.raftlog.segment.CorruptLog;
import java.io.EOFException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/** What of a replica is damaged, as far as its failure tells. Pure. */
public enum Damage {
    /** Nothing that a repair would help against: a disk that fails, or a replica that was stopped on purpose. */
    NONE,
    /** Nothing: what the replica needs of its broker has stopped, and from its files it can be opened again. */
    STOPPED,
    /** Segments or checkpoint. */
    FILES,
    /** What the Raft member has to remember. */
    MEMBER;

    private static final int CAUSES_MAX = 16;

    /** The worst that is among a failure and its causes. */
    public static Damage of(Optional<? extends Throwable> failure) {
        Damage worst = NONE;
        Throwable cause = failure.orElse(null);
        for (int i = 0; i < CAUSES_MAX && cause != null; i++) {
            Damage found = kindOf(cause);
            worst = found.compareTo(worst) > 0 ? found : worst;
            cause = cause.getCause();
        }
        return worst;
    }

    private static Damage kindOf(Throwable cause) {
        if (cause instanceof DamagedMember) {
            return MEMBER;
        }
        if (cause instanceof DamagedState
                || cause instanceof CorruptLog
                || cause instanceof EOFException
                || cause instanceof NoSuchFileException) {
            return FILES;
        }
        boolean stopped = cause instanceof StoppedMember
                || cause instanceof FailedIndex
                || cause instanceof VirtualMachineError; // memory that was short for a moment, for instance
        return stopped ? STOPPED : NONE;
    }
}

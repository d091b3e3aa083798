package io.flotilla.raftlog.partition.repair;

import io.flotilla.raftlog.index.FailedIndex;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.DamagedState;
import io.flotilla.raftlog.raft.StoppedMember;
import io.flotilla.raftlog.segment.CorruptLog;
import java.io.EOFException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/** Classifies a replica's failure by the repair that it needs. Pure. */
public enum Damage {
    /** No repair would help: the disk is failing, or the replica was stopped on purpose. */
    NONE,
    /**
     * Nothing is damaged: a service that the replica needs has stopped, and the replica can be reopened from its files.
     */
    STOPPED,
    /** The segments or the checkpoint are damaged. */
    FILES,
    /** The Raft member's persistent state is damaged. */
    MEMBER;

    private static final int CAUSES_MAX = 16;

    /** Returns the worst damage among a failure and its causes. */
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
                || cause instanceof IncompleteReplica
                || cause instanceof CorruptLog
                || cause instanceof EOFException
                || cause instanceof NoSuchFileException) {
            return FILES;
        }
        boolean stopped = cause instanceof StoppedMember
                || cause instanceof FailedIndex
                || cause instanceof VirtualMachineError; // a temporary lack of memory, for example
        return stopped ? STOPPED : NONE;
    }
}

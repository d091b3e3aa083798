package io.flotilla.raftlog.raft;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The Raft logs of a host that is not running. Reading them changes no file. */
public interface StoredLog {
    /** Receives the proposed entries. */
    interface Visitor {
        /** @param committed false if the member did not know, or had not stored it yet */
        void entry(LogPosition position, ByteBuffer entry, boolean committed) throws IOException;
    }

    /**
     * Reads a member's entries after a position, in order.
     *
     * @throws IOException if entries may be missing, after visiting those that can be read
     */
    void read(GroupId group, LogPosition after, Sideloader sideloader, Visitor visitor) throws IOException;
}

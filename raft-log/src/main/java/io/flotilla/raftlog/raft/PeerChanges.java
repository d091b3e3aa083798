package io.flotilla.raftlog.raft;

import java.io.IOException;

/**
 * Asks a group's leader, on any broker, to remove this process's peer from the group or to add it as a voter. Both
 * calls are idempotent, and callers retry them until they succeed.
 */
public interface PeerChanges {
    /** Rejects every change; for hosts that know no other broker. */
    PeerChanges NONE = new PeerChanges() {
        @Override
        public void remove(GroupId group) throws IOException {
            throw new IOException("no other broker is known that could change the peers of group " + group);
        }

        @Override
        public void add(GroupId group) throws IOException {
            remove(group);
        }
    };

    /**
     * Removes this peer. On return, a configuration without the peer is committed, and its earlier votes and
     * acknowledgments no longer count.
     *
     * @throws IOException if there is no leader or the change times out
     */
    void remove(GroupId group) throws IOException;

    /**
     * Adds this peer as a voter. On return, a configuration with the peer is committed, and the peer has all earlier
     * committed entries.
     *
     * @throws IOException if there is no leader or the change times out, for example while the peer is still catching
     *     up
     */
    void add(GroupId group) throws IOException;
}

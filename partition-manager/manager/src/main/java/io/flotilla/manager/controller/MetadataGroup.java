package io.flotilla.manager.controller;

import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The controller's view of the metadata's Raft group.
 *
 * <p>Threading: every method may be called by any thread and returns immediately.
 */
public interface MetadataGroup {
    /** Returns whether this broker leads the group and has applied all earlier commits. */
    boolean isReadyLeader();

    /** Returns the voters of the committed configuration; empty if there is none or this broker is not the leader. */
    Optional<List<Peer>> committedVoters();

    /** Returns the voters that could take over the leadership immediately; empty if this broker is not the leader. */
    Set<PeerId> caughtUpVoters();

    /** Replaces the voters. Fails with a retriable error, for example if {@code expected} are no longer the voters. */
    CompletableFuture<Void> changeVoters(List<Peer> expected, List<Peer> wanted);

    /** Completes when the other voter leads; fails with a retriable error otherwise. */
    CompletableFuture<Void> transferLeadership(PeerId target);
}

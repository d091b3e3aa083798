package io.flotilla.broker.voter;

import io.flotilla.metadata.replica.MetadataReplica;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.DamagedState;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.PeerChanges;
import io.flotilla.raftlog.raft.RaftHost;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds this broker as a voter to the existing metadata group, because it is new or its Raft files or snapshot are damaged or
 * lost.
 *
 * <p>The other voters first remove it if it is a member. It then reopens with empty state, catches up and is added, replacing its
 * broker's voter from before a disk wipe, or a voter that is leaving. A starting voter waits for this, because it cannot work
 * without it.
 *
 * <p>Threading: one thread calls {@link #run} once.
 */
final class VoterAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(VoterAdmission.class);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final RaftHost host;
    private final GroupId group;
    private final MetadataReplica replica;
    private final PeerChanges changes;
    private final Path quarantine;
    private final Admitted admitted;
    private final VoterDiscovery discovery;
    private final CountDownLatch stop;
    private String lastReason = "";

    /** Called before the member's files are marked as trusted for the next start. */
    interface Admitted {
        void persist() throws IOException;
    }

    /** Discovers the current voters, for the next attempt. */
    interface VoterDiscovery {
        void run() throws InterruptedIOException;
    }

    /**
     * @param quarantine the directory to which the old snapshot is moved
     * @param admitted records that this broker is a voter
     * @param discovery called after a failed attempt
     * @param stop ends the attempts when it reaches zero
     */
    VoterAdmission(
            RaftHost host,
            GroupId group,
            MetadataReplica replica,
            PeerChanges changes,
            Path quarantine,
            Admitted admitted,
            VoterDiscovery discovery,
            CountDownLatch stop) {
        this.host = host;
        this.group = group;
        this.replica = replica;
        this.changes = changes;
        this.quarantine = quarantine;
        this.admitted = admitted;
        this.discovery = discovery;
        this.stop = stop;
    }

    /** Returns whether the files are damaged or missing. A failing disk or another cluster's directory cannot be repaired. */
    static boolean canRepair(Optional<IOException> refusal) {
        return refusal.isEmpty() || refusal.get() instanceof DamagedMember || refusal.get() instanceof DamagedState;
    }

    private interface Attempt<T> {
        T run() throws IOException;
    }

    /**
     * @return the group, in which this member is now a voter
     * @throws InterruptedIOException if the broker is stopped first
     * @throws NotAVoterException if the group's leader does not accept it as a voter; the member stays open
     */
    ReplicatedGroup run() throws IOException {
        ReplicatedGroup member = untilDone(() -> {
            changes.remove(group);
            return reopenEmpty();
        });
        return untilDone(() -> {
            changes.add(group);
            if (member.peers().stream().noneMatch(peer -> peer.id().equals(host.self()))) {
                throw new IOException("this member does not know yet that it is a voter again");
            }
            admitted.persist();
            host.rejoined(group);
            LOG.warn("this broker is a voter of the metadata group={}", group);
            return member;
        });
    }

    /** The snapshot is never kept. It may be damaged, or of another history, which could not be detected without the log. */
    private ReplicatedGroup reopenEmpty() throws IOException {
        replica.quarantineSnapshot(quarantine);
        return host.rejoin(group);
    }

    private <T> T untilDone(Attempt<T> attempt) throws IOException {
        while (true) {
            try {
                return attempt.run();
            } catch (InterruptedIOException stopped) {
                throw stopped;
            } catch (IOException obstacle) {
                if (obstacle.getCause() instanceof Refused refused && refused.code() == ErrorCode.CONFLICT) {
                    throw new NotAVoterException(obstacle);
                }
                String reason = String.valueOf(obstacle.getMessage());
                if (!reason.equals(lastReason)) {
                    lastReason = reason;
                    LOG.warn(
                            "this broker waits until it is a voter of the metadata; a majority of the voters must run"
                                    + " for that: {}",
                            reason);
                }
            }
            discovery.run();
            pause();
        }
    }

    private void pause() throws InterruptedIOException {
        try {
            if (stop.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new InterruptedIOException("the broker was stopped before its metadata was repaired");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the broker was stopped before its metadata was repaired");
        }
    }
}

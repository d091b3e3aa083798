package org.apache.ratis.server.impl;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.DelegatingMetadataFile;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * The operations on a Ratis member that its public API does not offer. They use package-private methods and reflection.
 */
public final class RatisInternals {
    private static final Field EXECUTOR = field(RaftServerImpl.class, "serverExecutor");
    private static final Field START_COMPLETE = field(RaftServerImpl.class, "startComplete");
    private static final Field CHAINED_APPENDS = field(RaftServerImpl.class, "appendLogTermIndices");

    private static final Field METADATA_FILE = field(RaftStorageImpl.class, "metaFile");
    private static final Field METADATA_FILE_REFERENCE = field(METADATA_FILE.getType(), "ref");

    private static final Field LAST_RESPONSE = field(FollowerInfoImpl.class, "lastRpcResponseTime");

    private static final Field VOTED_FOR = field(ServerState.class, "votedFor");

    private RatisInternals() {}

    /** Replaces the implementation of a starting member's term and vote file. */
    public static void replaceMetadataFile(RaftStorage storage, DelegatingMetadataFile file) {
        write(METADATA_FILE_REFERENCE, read(METADATA_FILE, storage), new AtomicReference<>(file));
    }

    /** Returns whether a member has loaded its hard state, has a role, and can apply entries. */
    public static boolean hasStarted(RaftServer.Division member) {
        return ((AtomicBoolean) read(START_COMPLETE, member)).get();
    }

    /** Makes a starting member respond to its leader on the shared pool instead of its own. */
    public static void shareThreads(RaftServer.Division member) {
        write(
                EXECUTOR,
                member,
                new BorrowedExecutor(HostProperties.of(member.getRaftServer()).threads()));
    }

    /**
     * Makes a starting member append entries as they arrive, without waiting for the previous request's sync. Its log
     * must fail every entry after a failed one, and its requests must be serialized.
     */
    public static void appendAtOnce(RaftServer.Division member) {
        write(CHAINED_APPENDS, member, null);
    }

    /**
     * Appends a proposal to a leader's log and starts its replication.
     *
     * @param placed receives the entry's term and index before it can be committed, and may reject it by throwing
     * @throws RaftException if the member is not the leader, is not ready, or is transferring its leadership
     */
    public static void propose(
            RaftServer.Division division, StateMachineLogEntryProto proposal, Consumer<UncachedTermIndex> placed)
            throws RaftException {
        RaftServerImpl member = (RaftServerImpl) division;
        LeaderStateImpl leader;
        long index;
        synchronized (member) {
            leader = member.getRole().getLeaderState().orElse(null);
            if (leader == null || !member.isRunning() || !member.getInfo().isLeader()) {
                throw member.generateNotLeaderException();
            }
            if (!leader.isReady()) {
                throw new LeaderNotReadyException(member.getMemberId());
            }
            if (member.isSteppingDown()) {
                throw new LeaderSteppingDownException(member.getMemberId() + " is stepping down");
            }
            RaftLog log = member.getRaftLog();
            index = log.getNextIndex();
            UncachedTermIndex termIndex = new UncachedTermIndex(leader.getCurrentTerm(), index);
            placed.accept(termIndex);
            // A failed log notifies the state machine.
            var _ = log.appendEntry(LogEntryProto.newBuilder()
                    .setTerm(termIndex.term())
                    .setIndex(termIndex.index())
                    .setStateMachineLogEntry(proposal)
                    .build());
        }
        leader.getLogAppenders().forEach(appender -> {
            if (appender instanceof InlineAppender inline) {
                inline.appended(index);
            } else {
                appender.notifyLogAppender();
            }
        });
    }

    /** Reports that more of a member's log is durable, so a leader may be able to advance its commit index. */
    public static void synced(RaftServer.Division member) {
        ((RaftServerImpl) member).submitUpdateCommitEvent();
    }

    /** Makes a leader resume the periodic check of its quorum. */
    public static void wakeLeader(RaftServer.Division member) {
        synced(member); // any event does
    }

    /** Replaces the holder of the time at which a follower last responded. Several followers may share one. */
    public static void replaceLastResponse(FollowerInfo follower, AtomicReference<Timestamp> time) {
        write(LAST_RESPONSE, follower, time);
    }

    /** Discards the configurations in the entries that are truncated from a member's log. */
    public static void truncating(RaftServer.Division member, long firstRemoved) {
        ((RaftServerImpl) member).getState().truncate(firstRemoved);
    }

    /** Returns whether a member is a candidate, or a leader that has not applied its first entry yet. */
    public static boolean isCampaigning(RaftServer.Division member) {
        DivisionInfo info = member.getInfo();
        return info.isAlive() && (info.isCandidate() || (info.isLeader() && !info.isLeaderReady()));
    }

    /** Makes a candidate a follower in its current term, as if it had lost. It blocks on the member's lock. */
    public static void abandonElection(RaftServer.Division division) {
        RaftServerImpl member = (RaftServerImpl) division;
        synchronized (member) {
            if (member.isRunning() && member.getInfo().isCandidate()) {
                long term = member.getState().getCurrentTerm();
                try {
                    var _ = member.changeToFollowerAndPersistMetadata(
                            term, false, new LeaderElection.ResultAndTerm(LeaderElection.Result.TIMEOUT, term));
                } catch (IOException impossible) {
                    throw new UncheckedIOException("nothing is written, since the term is unchanged", impossible);
                }
            }
        }
    }

    static boolean hasVotedForItself(RaftServerImpl member) {
        return member.getId().equals(readNullable(VOTED_FOR, member.getState()));
    }

    static Field field(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException missing) {
            throw new LinkageError(
                    owner + " has no field " + name + "; take every ratis-server but Flotilla's off the class path",
                    missing);
        }
    }

    static Object read(Field field, Object owner) {
        return requireNonNull(readNullable(field, owner));
    }

    private static @Nullable Object readNullable(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException impossible) {
            throw new LinkageError(field + " was made accessible", impossible);
        }
    }

    static void write(Field field, Object owner, @Nullable Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException impossible) {
            throw new LinkageError(field + " was made accessible", impossible);
        }
    }
}

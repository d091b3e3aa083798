package org.apache.ratis.server.impl;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.DelegatingMetadataFile;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.jspecify.annotations.Nullable;

/**
 * The operations on a Ratis member that its public API does not offer. They use package-private methods and reflection.
 */
public final class RatisInternals {
    private static final Field EXECUTOR = field(RaftServerImpl.class, "serverExecutor");
    private static final Field CHAINED_APPENDS = field(RaftServerImpl.class, "appendLogTermIndices");

    private static final Field METADATA_FILE = field(RaftStorageImpl.class, "metaFile");
    private static final Field METADATA_FILE_REFERENCE = field(METADATA_FILE.getType(), "ref");

    private RatisInternals() {}

    /** Replaces the implementation of a starting member's term and vote file. */
    public static void replaceMetadataFile(RaftStorage storage, DelegatingMetadataFile file) {
        write(METADATA_FILE_REFERENCE, read(METADATA_FILE, storage), new AtomicReference<>(file));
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
            UncachedTermIndex termIndex = new UncachedTermIndex(leader.getCurrentTerm(), log.getNextIndex());
            placed.accept(termIndex);
            // A failed log notifies the state machine.
            var unused = log.appendEntry(LogEntryProto.newBuilder()
                    .setTerm(termIndex.term())
                    .setIndex(termIndex.index())
                    .setStateMachineLogEntry(proposal)
                    .build());
        }
        leader.notifySenders();
    }

    /** Reports that more of a member's log is durable, so a leader may be able to advance its commit index. */
    public static void synced(RaftServer.Division member) {
        ((RaftServerImpl) member).submitUpdateCommitEvent();
    }

    /** Discards the configurations in the entries that are truncated from a member's log. */
    public static void truncating(RaftServer.Division member, long firstRemoved) {
        ((RaftServerImpl) member).getState().truncate(firstRemoved);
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
        try {
            return requireNonNull(field.get(owner));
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

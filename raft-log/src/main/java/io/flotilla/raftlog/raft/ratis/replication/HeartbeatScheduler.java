package io.flotilla.raftlog.raft.ratis.replication;

import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.background.DaemonThreads;
import io.flotilla.raftlog.raft.ratis.liveness.HostHeartbeat;
import io.flotilla.raftlog.raft.ratis.liveness.LeaderHosts;
import io.flotilla.raftlog.raft.ratis.net.Message;
import io.flotilla.raftlog.raft.ratis.net.MessageType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Sends the heartbeats of all groups that this server leads (Raft dissertation, §3.4). On each tick, every peer gets a
 * {@link HostHeartbeat}, and one batch with the heartbeats that are due in the groups that do not hibernate. Every few
 * ticks all of those are due. On the other ticks, only followers that have all entries but an old commit index are due.
 *
 * <p>Threading: a tick runs on the scheduler's own thread and never waits for an appender.
 */
public final class HeartbeatScheduler implements AutoCloseable {
    private static final long TICK_MILLIS_MAX = 250;
    private static final long CLOSE_SECONDS = 2;

    private final ScheduledExecutorService timer;
    private final LeaderHosts leaders;
    private final AppenderContext context;
    private final long tickMillis;
    private final int ticksPerHeartbeat;
    private long count;

    public HeartbeatScheduler(LeaderHosts leaders, AppenderContext context, long beatMillis, String name) {
        this.leaders = leaders;
        this.context = context;
        this.tickMillis = beatMillis;
        // Rounded down, so that heartbeats are at most half the minimum election timeout apart.
        this.ticksPerHeartbeat = Math.toIntExact(Math.max(1, context.heartbeatMillis() / beatMillis));
        this.timer = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named(name));
    }

    /** Returns half the heartbeat interval, capped so that lost requests are detected promptly. */
    public static long tickMillis(long heartbeatMillis) {
        return Math.max(1, Math.min(heartbeatMillis / 2, TICK_MILLIS_MAX));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // ends with the timer
    public void start() {
        BackgroundTask beat = new BackgroundTask("sending the heartbeats of this broker's leaders", this::tick);
        timer.scheduleAtFixedRate(beat, tickMillis, tickMillis, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        boolean heartbeats = count++ % ticksPerHeartbeat == 0;
        long silenceMillis = 2 * context.heartbeatMillis();
        AppenderRegistry appenders = context.appenders();
        // These go first, because the groups' heartbeats can take long.
        appenders.forEachPeer((follower, of) -> {
            context.wire()
                    .send(
                            follower,
                            Message.ofHost(
                                    MessageType.HOST_HEARTBEAT,
                                    of.host().nextHeartbeat().encode()));
            of.host().checkSilence(silenceMillis);
        });
        leaders.checkSilence(silenceMillis);
        appenders.forEachPeer((follower, of) -> {
            appenders.setConnected(
                    follower, context.wire().silentMillis(follower).isPresent());
            List<AppendEntriesRequestProto> due = new ArrayList<>();
            of.awake().forEach(appender -> appender.tick(heartbeats, due));
            send(follower, due);
        });
    }

    private void send(RaftPeerId follower, List<AppendEntriesRequestProto> heartbeats) {
        for (int from = 0; from < heartbeats.size(); from += MessageType.PARTS_MAX) {
            int to = Math.min(from + MessageType.PARTS_MAX, heartbeats.size());
            context.sendHeartbeats(follower, heartbeats.subList(from, to));
        }
    }

    @Override
    public void close() {
        DaemonThreads.stop(timer, CLOSE_SECONDS);
    }
}

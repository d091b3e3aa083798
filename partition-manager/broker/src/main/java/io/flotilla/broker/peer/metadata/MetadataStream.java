package io.flotilla.broker.peer.metadata;

import io.flotilla.broker.concurrent.OpenStreams;
import io.flotilla.broker.concurrent.WakeableTask;
import io.flotilla.broker.internal.v1.FollowMetadataRequest;
import io.flotilla.broker.internal.v1.FollowMetadataResponse;
import io.flotilla.broker.metadata.Quorum;
import io.flotilla.broker.metadata.VoterMetadata;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.partition.Partition.Listening;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The server side of a metadata stream, which sends changes to one follower whenever its connection is writable. */
final class MetadataStream implements OpenStreams.Stream {
    /** How often the group's leader is checked for a change. */
    private static final Duration QUORUM_INTERVAL = Duration.ofSeconds(1);

    /**
     * The stream ends after this long without a leader, or behind its follower. This voter may be partitioned, so the follower
     * should try another.
     */
    private static final Duration USELESS_MAX = Duration.ofSeconds(10);

    private final ServerCallStreamObserver<FollowMetadataResponse> call;
    private final VoterMetadata source;
    private final ScheduledExecutorService timer;
    private final OpenStreams streams;
    private final WakeableTask task;
    private volatile boolean leaving;
    private volatile @Nullable Listening listening;
    private volatile @Nullable ScheduledFuture<?> quorumWatch;

    // Confined to the task.
    private final MetadataUpdates updates;

    private @Nullable CompletableFuture<Void> barrier;
    private boolean ended;
    private long usefulUntilNanos = System.nanoTime();

    MetadataStream(
            FollowMetadataRequest request,
            ServerCallStreamObserver<FollowMetadataResponse> call,
            VoterMetadata source,
            Executor executor,
            ScheduledExecutorService timer,
            OpenStreams streams) {
        this.updates = new MetadataUpdates(request, source::recentImage);
        this.call = call;
        this.source = source;
        this.timer = timer;
        this.streams = streams;
        this.task = new WakeableTask(executor, this::process);
    }

    void start() {
        call.setOnReadyHandler(task::wake);
        call.setOnCancelHandler(this::release);
        streams.opened(this);
        listening = source.listen(image -> task.wake());
        long millis = QUORUM_INTERVAL.toMillis();
        quorumWatch = timer.scheduleWithFixedDelay(task::wake, millis, millis, TimeUnit.MILLISECONDS);
        task.wake();
    }

    @Override
    public void goAway() {
        leaving = true;
        task.wake();
    }

    private void process() {
        if (ended) {
            return;
        }
        if (call.isCancelled()) {
            release();
            return;
        }
        confirmIfBehind(); // before the image is read
        Quorum quorum = source.quorum();
        MetadataImage image = source.image();
        if (quorum.leader().isPresent() && !updates.isBehind(image)) {
            usefulUntilNanos = System.nanoTime();
        }
        if (leaving || source.isRetired() || System.nanoTime() - usefulUntilNanos > USELESS_MAX.toNanos()) {
            ended = true;
            release();
            call.onCompleted();
            return;
        }
        if (call.isReady()) {
            updates.next(image, quorum).ifPresent(call::onNext);
        }
    }

    /** A leader that is behind its follower uses ReadIndex to find out whether it has been deposed or rolled back. */
    private void confirmIfBehind() {
        CompletableFuture<Void> begun = barrier;
        if (begun == null && source.isReadyLeader() && updates.isBehind(source.image())) {
            barrier = source.readBarrier();
        } else if (begun != null && begun.isDone() && !begun.isCompletedExceptionally()) {
            updates.confirmCurrent();
        }
    }

    private void release() {
        streams.closed(this);
        Listening images = listening;
        if (images != null) {
            images.close();
        }
        ScheduledFuture<?> watch = quorumWatch;
        if (watch != null) {
            watch.cancel(false);
        }
    }
}

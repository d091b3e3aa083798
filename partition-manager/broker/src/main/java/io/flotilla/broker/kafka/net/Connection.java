package io.flotilla.broker.kafka.net;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.concurrent.WakeableTask;
import io.flotilla.broker.kafka.ConnectionThrottle;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.kafka.codec.InvalidRequestException;
import io.flotilla.broker.kafka.codec.KafkaRequest;
import io.flotilla.broker.kafka.codec.RequestDecoder;
import io.flotilla.broker.kafka.codec.RequestKind;
import io.flotilla.broker.kafka.codec.ResponseEncoder;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.raftlog.background.DeferredTask;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCounted;
import java.io.EOFException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one client's requests and sends their responses, in the order of {@link RequestQueue}.
 *
 * <p>Backpressure: the connection is not read while it has too many requests without a response, or while its produce requests
 * hold its share of the broker's budget. {@link SmallBatchBackpressure} can lower the first limit.
 *
 * <p>Threading: frames arrive on the event loop, requests start serially on request threads, and responses complete on any
 * thread.
 */
final class Connection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** A response with its encoded bytes. */
    private record Outgoing(Response response, Optional<List<ReferenceCounted>> parts) {}

    private final Channel channel;
    private final FrameDecoder decoder;
    private final Dispatcher dispatcher;
    private final ByteBudget received;
    private final ByteBudget fetched;
    private final int requestsMax;
    private final String host;
    private final ConnectionThrottle throttle;
    private final WakeableTask starter;
    private final SmallBatchBackpressure smallBatches = new SmallBatchBackpressure(this::setReceiveBuffer);

    @GuardedBy("this")
    private final RequestQueue<Frame, Outgoing> queue = new RequestQueue<>();

    /** The requests that handlers are working on; bounded by the queue. */
    @GuardedBy("this")
    private final Map<RequestQueue.Slot<Frame, Outgoing>, CompletableFuture<Response>> inFlight = new HashMap<>();

    /** Bytes of the produce requests in the queue. */
    @GuardedBy("this")
    private long appendBytes;

    /** Whether the client has closed the connection, so that responses are discarded. */
    @GuardedBy("this")
    private boolean gone;

    /** Whether the broker is closing the connection, so that no further request starts. */
    @GuardedBy("this")
    private boolean ended;

    /** Whether a response is being written. Confined to the event loop. */
    private boolean writing;

    /** Whether a task is scheduled for the end of the throttle time. Confined to the event loop. */
    private boolean resumesLater;

    /**
     * @param throttle the throttle in the contexts of its requests
     * @param received limits the bytes of requests that have no response yet
     * @param fetched limits the bytes of records that clients have not read yet
     * @param requestsMax the most requests in flight, 1 or more
     * @param threads run handlers
     */
    Connection(
            Channel channel,
            FrameDecoder decoder,
            Dispatcher dispatcher,
            ConnectionThrottle throttle,
            ByteBudget received,
            ByteBudget fetched,
            int requestsMax,
            Executor threads) {
        this.channel = channel;
        this.decoder = decoder;
        this.dispatcher = dispatcher;
        this.received = received;
        this.fetched = fetched;
        this.requestsMax = requestsMax;
        this.host = hostOf(channel);
        this.throttle = throttle;
        this.starter = new WakeableTask(threads, () -> DeferredTask.batch(this::begin));
    }

    static String hostOf(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress address
                ? address.getAddress().getHostAddress()
                : String.valueOf(channel.remoteAddress());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Frame frame = (Frame) message;
        boolean full;
        synchronized (this) {
            RequestKind kind = RequestDecoder.kindOf(frame.bytes());
            queue.arrived(frame, kind);
            appendBytes += kind == RequestKind.APPEND ? frame.size() : 0;
            full = isFull();
        }
        if (full) {
            decoder.setPaused(true);
        }
        starter.wake();
    }

    /** A throttled client gets one request at a time, because waiting requests would hold memory that others need. */
    @GuardedBy("this")
    private boolean isFull() {
        return queue.size() >= (throttle.isThrottled() || smallBatches.isActive() ? 1 : requestsMax)
                || !received.isWithinShare(appendBytes);
    }

    private void begin() {
        for (RequestQueue.Slot<Frame, Outgoing> slot = next(); slot != null; slot = next()) {
            begin(slot);
        }
    }

    private synchronized RequestQueue.@Nullable Slot<Frame, Outgoing> next() {
        return ended || throttle.pauseNanos() > 0 ? null : queue.next().orElse(null);
    }

    private void begin(RequestQueue.Slot<Frame, Outgoing> slot) {
        KafkaRequest request;
        try {
            request = RequestDecoder.read(slot.frame().bytes());
        } catch (InvalidRequestException refused) {
            LOG.warn("closing a Kafka connection: {} client={}", refused.getMessage(), host);
            slot.frame().release(); // no response will release it
            end();
            return;
        }
        if (slot.appends()) {
            smallBatches.onProduce(request.batchCount(), slot.frame().size());
        } else {
            slot.frame().release(); // the decoded request does not refer to it
        }
        CompletableFuture<Response> response = dispatcher.handle(request);
        synchronized (this) {
            inFlight.put(slot, response);
        }
        var _ = response.whenComplete((known, failure) -> onResponse(slot, request, response, known, failure));
        if (!slot.appends() && isGone()) {
            response.cancel(false);
        }
    }

    private void setReceiveBuffer(int bytes) {
        channel.eventLoop().execute(() -> {
            if (channel.isActive()) {
                channel.config().setOption(ChannelOption.SO_RCVBUF, bytes);
            }
        });
    }

    private synchronized boolean isGone() {
        return gone;
    }

    private void onResponse(
            RequestQueue.Slot<Frame, Outgoing> slot,
            KafkaRequest request,
            CompletableFuture<Response> future,
            @Nullable Response known,
            @Nullable Throwable failure) {
        Response response = known;
        if (response == null) {
            if (!future.isCancelled()) {
                LOG.error(
                        "closing a Kafka connection: could not respond to {} client={}", request.api(), host, failure);
            }
            response = future.isCancelled() ? Response.NONE : Response.CLOSE;
        }
        Outgoing outgoing;
        try {
            outgoing =
                    new Outgoing(response, response.message().map(message -> ResponseEncoder.write(request, message)));
        } catch (RuntimeException | Error bug) { // the client must not wait forever
            LOG.error("closing a Kafka connection: a response could not be written {}", request.api(), bug);
            outgoing = new Outgoing(new Response(Optional.empty(), true, response.onSent()), Optional.empty());
        }
        synchronized (this) {
            inFlight.remove(slot);
            for (RequestQueue.Ready<Frame, Outgoing> ready : queue.completed(slot, outgoing)) {
                // Always through the loop's queue: a direct write on the loop would overtake queued ones.
                channel.eventLoop().execute(() -> send(ready.slot(), ready.response()));
            }
        }
    }

    private void send(RequestQueue.Slot<Frame, Outgoing> slot, Outgoing outgoing) {
        if (outgoing.parts().isPresent()) {
            writing = true;
            // Only responses to appends and small commits overlap, and they are too short to interleave.
            ResponseWriter.send(channel, outgoing.parts().get(), failure -> {
                writing = false;
                failure.ifPresent(this::broken);
                onSent(slot, outgoing.response());
            });
        } else {
            onSent(slot, outgoing.response());
        }
        if (outgoing.response().closesConnection()) {
            end();
        }
    }

    /** Closes the connection after a partial write. The client would read the next response as the rest of this one. */
    private void broken(Throwable failure) {
        if (failure instanceof EOFException) {
            LOG.warn("closing a Kafka connection: records could not be sent client={}", host, failure);
        }
        end();
    }

    private void end() {
        List<Frame> abandoned; // later requests are dropped
        synchronized (this) {
            ended = true;
            abandoned = queue.abandon(true);
        }
        abandoned.forEach(Frame::release);
        var _ = channel.close();
    }

    private void onSent(RequestQueue.Slot<Frame, Outgoing> slot, Response response) {
        slot.frame().release();
        response.onSent().run();
        synchronized (this) {
            queue.sent(slot);
            appendBytes -= slot.appends() ? slot.frame().size() : 0;
        }
        if (slot.appends()) {
            channel.eventLoop().execute(this::resume); // after the connections that waited for the released bytes
        } else {
            resume();
        }
    }

    private void resume() {
        long pauseNanos = throttle.pauseNanos();
        if (pauseNanos > 0) {
            pause(pauseNanos);
            return;
        }
        boolean hasCapacity;
        boolean more;
        synchronized (this) {
            hasCapacity = !isFull();
            more = queue.hasWaiting();
        }
        if (hasCapacity) {
            decoder.setPaused(false);
        }
        if (more) {
            starter.wake();
        }
    }

    private void pause(long nanos) {
        decoder.setPaused(true);
        if (!resumesLater) {
            resumesLater = true;
            Runnable resume = () -> {
                resumesLater = false;
                resume();
            };
            var _ = channel.eventLoop().schedule(resume, nanos, TimeUnit.NANOSECONDS);
        }
    }

    /**
     * Closes idle and stalled connections. An idle client costs memory and reconnects when it needs to. One that does not read
     * its response keeps deleted files on the disk and may block other fetches; it can retry.
     */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof IdleStateEvent idle)) {
            return;
        }
        if (idle.state() == IdleState.ALL_IDLE && (writing || isIdle())) {
            end();
        } else if (idle.state() == IdleState.WRITER_IDLE && writing && fetched.isExhausted()) {
            LOG.warn(
                    "closing a Kafka connection: it does not read its response, and others are waiting for the memory"
                            + " client={}",
                    host);
            end();
        }
    }

    private synchronized boolean isIdle() {
        return queue.size() == 0 && !resumesLater;
    }

    /** Appends that were received still run, because a client with {@code acks=0} closes as soon as it has sent them. */
    @Override
    public void channelInactive(ChannelHandlerContext context) {
        List<Frame> abandoned;
        List<CompletableFuture<Response>> pending;
        synchronized (this) {
            gone = true;
            abandoned = queue.abandon(ended);
            pending = inFlight.entrySet().stream()
                    .filter(entry -> !entry.getKey().appends())
                    .map(Map.Entry::getValue)
                    .toList();
        }
        abandoned.forEach(Frame::release);
        pending.forEach(response -> response.cancel(false));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        LOG.debug("closing a Kafka connection client={}", host, failure); // mostly reset by the client
        end();
    }
}

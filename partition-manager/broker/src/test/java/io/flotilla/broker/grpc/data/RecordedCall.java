package io.flotilla.broker.grpc.data;

import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The server's side of a call without a connection: keeps what is sent, and counts the messages that are asked for.
 *
 * <p>Threading: safe for all threads.
 */
final class RecordedCall<T> extends ServerCallStreamObserver<T> {
    private final List<T> sent = new ArrayList<>();
    private boolean ready = true;
    private int asked;
    private Runnable onReady = () -> {};
    private boolean completed;
    private @Nullable Throwable failure;

    /** What was sent since the last call. */
    synchronized List<T> taken() {
        List<T> taken = List.copyOf(sent);
        sent.clear();
        return taken;
    }

    /** Whether the client takes what is sent. */
    void ready(boolean now) {
        Runnable told;
        synchronized (this) {
            ready = now;
            told = onReady;
        }
        if (now) {
            told.run();
        }
    }

    /** A message arrives. */
    synchronized void delivered() {
        asked--;
    }

    /** Whether a message that the client sends now would arrive. */
    synchronized boolean isAsked() {
        return asked > 0;
    }

    /** Waits until a message would arrive; fails the test if the broker asks for none in time. */
    synchronized void awaitAsked(Duration patience) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (asked <= 0) {
            long leftMillis = (deadline - System.nanoTime()) / 1_000_000;
            if (leftMillis <= 0) {
                throw new AssertionError("the broker reads no further");
            }
            wait(leftMillis);
        }
    }

    /** Fails the test if the call has ended with an error. */
    synchronized boolean isCompleted() {
        if (failure != null) {
            throw new AssertionError("the call has failed", failure);
        }
        return completed;
    }

    @Override
    public synchronized void onNext(T message) {
        sent.add(message);
    }

    @Override
    public synchronized void onError(Throwable cause) {
        failure = cause;
    }

    @Override
    public synchronized void onCompleted() {
        completed = true;
    }

    @Override
    public synchronized boolean isReady() {
        return ready;
    }

    @Override
    public synchronized void request(int count) {
        asked += count;
        notifyAll();
    }

    @Override
    public synchronized void setOnReadyHandler(Runnable handler) {
        onReady = handler;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public void setOnCancelHandler(Runnable handler) {}

    @Override
    public void disableAutoRequest() {}

    @Override
    public void disableAutoInboundFlowControl() {}

    @Override
    public void setCompression(String compression) {}

    @Override
    public void setMessageCompression(boolean enable) {}
}

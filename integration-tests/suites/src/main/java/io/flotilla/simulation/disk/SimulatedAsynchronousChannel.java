package io.flotilla.simulation.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileLock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Wraps a {@link SimulatedChannel} without its handling of interrupts. Every operation completes before the call
 * returns.
 */
final class SimulatedAsynchronousChannel extends AsynchronousFileChannel {
    private final SimulatedChannel channel;

    SimulatedAsynchronousChannel(SimulatedChannel channel) {
        this.channel = channel;
    }

    private interface Operation {
        int run() throws IOException;
    }

    private static Future<Integer> done(Operation operation) {
        try {
            return CompletableFuture.completedFuture(operation.run());
        } catch (IOException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    @Override
    public Future<Integer> read(ByteBuffer target, long position) {
        return done(() -> channel.read(target, position));
    }

    @Override
    public Future<Integer> write(ByteBuffer source, long position) {
        return done(() -> channel.write(source, position));
    }

    @Override
    public AsynchronousFileChannel truncate(long size) throws IOException {
        channel.truncate(size);
        return this;
    }

    @Override
    public void force(boolean metaData) throws IOException {
        channel.sync();
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    @Override
    public <A> void read(
            ByteBuffer target, long position, A attachment, CompletionHandler<Integer, ? super A> handler) {
        throw new UnsupportedOperationException("reading with a handler");
    }

    @Override
    public <A> void write(
            ByteBuffer source, long position, A attachment, CompletionHandler<Integer, ? super A> handler) {
        throw new UnsupportedOperationException("writing with a handler");
    }

    @Override
    public <A> void lock(
            long position, long size, boolean shared, A attachment, CompletionHandler<FileLock, ? super A> handler) {
        throw new UnsupportedOperationException("locking with a handler");
    }

    @Override
    public Future<FileLock> lock(long position, long size, boolean shared) {
        throw new UnsupportedOperationException("locking");
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) {
        throw new UnsupportedOperationException("locking");
    }
}

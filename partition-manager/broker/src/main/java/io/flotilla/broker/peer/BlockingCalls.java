package io.flotilla.broker.peer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Blocks on a call to another broker. */
public final class BlockingCalls {
    private BlockingCalls() {}

    /**
     * @param call has a deadline
     * @throws IOException if the call fails, with the other broker's error as its cause
     */
    public static <T> T await(CompletableFuture<T> call) throws IOException {
        try {
            return call.get();
        } catch (ExecutionException failure) {
            throw new IOException(String.valueOf(failure.getCause()), failure.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted during a call to another broker");
        }
    }
}

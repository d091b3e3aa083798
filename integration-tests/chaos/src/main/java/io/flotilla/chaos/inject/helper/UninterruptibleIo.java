package io.flotilla.chaos.inject.helper;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Does file I/O on the product's threads without consuming their interrupts or being disturbed by them. */
final class UninterruptibleIo {
    private UninterruptibleIo() {}

    interface Work<T> {
        T get() throws IOException;
    }

    /** @throws UncheckedIOException if the I/O fails, which makes the product's own step fail visibly */
    static <T> T get(Work<T> work) {
        boolean interrupted = Thread.interrupted();
        try {
            return work.get();
        } catch (IOException failure) {
            throw new UncheckedIOException("a rule cannot use its files", failure);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

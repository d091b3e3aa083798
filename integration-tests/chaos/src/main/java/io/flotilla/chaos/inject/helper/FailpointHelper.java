package io.flotilla.chaos.inject.helper;

import io.flotilla.chaos.inject.FailpointCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Carries out this process's failpoint command. The command file is polled a few times a second, so that a frequently
 * reached failpoint costs little.
 *
 * <p>Threading: safe.
 */
public class FailpointHelper extends CountingHelper {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final AtomicLong POLLED_AT = new AtomicLong(System.nanoTime() - POLL_NANOS);
    private static volatile @Nullable Armed armed;

    /** A command and its number of hits. */
    private static final class Armed {
        final FailpointCommand order;
        final AtomicLong passes = new AtomicLong();

        Armed(FailpointCommand order) {
            this.order = order;
        }
    }

    /** Called at a failpoint; may sleep or halt the process. Returns whether the rule must throw an exception. */
    public boolean fails(String point) {
        Armed now = poll();
        if (now == null || !now.order.point().id().equals(point) || !now.order.isDue(now.passes.incrementAndGet())) {
            return false;
        }
        // The harness deletes the command and then counts hits, so either it sees this hit or this sees the deletion.
        hit(point);
        if (UninterruptibleIo.get(FailpointHelper::read)
                .filter(now.order::equals)
                .isEmpty()) {
            return false;
        }
        return switch (now.order.action()) {
            case EXCEPTION -> true;
            case SLEEP -> {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(now.order.sleepMillis()));
                yield false;
            }
            case HALT -> {
                Runtime.getRuntime().halt(FailpointCommand.EXIT_CODE_OF_HALT);
                yield false;
            }
        };
    }

    private static @Nullable Armed poll() {
        long lookedAt = POLLED_AT.get();
        long now = System.nanoTime();
        if (Math.abs(now - lookedAt) >= POLL_NANOS && POLLED_AT.compareAndSet(lookedAt, now)) {
            Optional<FailpointCommand> found = UninterruptibleIo.get(FailpointHelper::read);
            Armed before = armed;
            if (found.isEmpty()) {
                armed = null;
            } else if (before == null || !before.order.equals(found.get())) {
                armed = new Armed(found.get());
            }
        }
        return armed;
    }

    private static Optional<FailpointCommand> read() throws IOException {
        Path directory = Path.of(System.getProperty(HitCounter.DIRECTORY_PROPERTY, ""));
        Path file = FailpointCommand.file(directory, ProcessHandle.current().pid());
        try {
            return Optional.of(FailpointCommand.parse(Files.readString(file)));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }
}

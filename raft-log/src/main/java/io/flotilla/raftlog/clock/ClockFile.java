package io.flotilla.raftlog.clock;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a broker's {@link ClusterClock} over restarts in the file {@code clock} of the data directory. Without the file the
 * clock starts at the wall clock's time.
 *
 * <p>The time is stored twice: as the content ({@link SavedTime}), which survives a copy of the directory, and as the
 * modification time, which 0.2.0 reads and which is used when the content is missing or damaged. The file is never synced. An
 * old value only delays expiry.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class ClockFile implements AutoCloseable {
    /** How often the time is saved. A crash of the whole cluster sets its time back by up to this much. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Duration LOGGED_CHANGE_MIN = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(ClockFile.class);

    private final Path file;
    private final ClusterClock clock;

    @GuardedBy("this")
    private long loggedOffsetMillis;

    private ClockFile(Path file, ClusterClock clock) {
        this.file = file;
        this.clock = clock;
    }

    /** Opens the file of a data directory, or creates it. */
    public static ClockFile open(Path directory) throws IOException {
        return open(directory, Clock.systemUTC(), System::nanoTime);
    }

    static ClockFile open(Path directory, Clock wall, LongSupplier nanoTime) throws IOException {
        Path file = directory.resolve("clock");
        if (!Files.exists(file)) {
            Files.createFile(file);
            ClockFile created = new ClockFile(file, ClusterClock.startingAtWallTime(wall, nanoTime));
            created.save();
            return created;
        }
        return new ClockFile(file, ClusterClock.resumingFrom(read(file), wall, nanoTime));
    }

    private static SavedTime read(Path file) throws IOException {
        long modifiedMillis = Files.getLastModifiedTime(file).toMillis();
        Optional<SavedTime> content;
        try (InputStream in = Files.newInputStream(file)) {
            content = SavedTime.decode(in.readNBytes(SavedTime.BYTES));
        }
        return content.orElseGet(() -> new SavedTime(modifiedMillis, WallClockOffsets.ZERO));
    }

    public ClusterClock clock() {
        return clock;
    }

    /** Saves the time, and logs when its difference from the wall clock has changed. Call it every {@link #INTERVAL}. */
    public synchronized void save() throws IOException {
        SavedTime now = clock.save();
        long offsetMillis = now.offsets().offsetAt(Long.MAX_VALUE);
        if (Math.abs(offsetMillis - loggedOffsetMillis) > LOGGED_CHANGE_MIN.toMillis()) {
            loggedOffsetMillis = offsetMillis;
            log.info(
                    "this machine's wall clock differs from the cluster time, which does not count outages; check the wall"
                            + " clock if there was none wallClockAhead={}",
                    Duration.ofMillis(offsetMillis));
        }
        try {
            Files.write(file, now.encode(), CREATE, WRITE);
        } catch (IOException failed) { // a full disk, which is reported elsewhere, still accepts the modification time
            log.debug("could not write the cluster time file={}", file, failed);
        }
        Files.setLastModifiedTime(file, FileTime.fromMillis(now.millis()));
    }

    @Override
    public void close() throws IOException {
        save();
    }
}

package io.flotilla.raftlog.clock;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.function.LongSupplier;

/** Opens a broker's {@link ClockFile} with injected time, for simulations outside this package. */
public final class ClockFiles {
    private ClockFiles() {}

    public static ClockFile open(Path directory, Clock wall, LongSupplier nanoTime) throws IOException {
        return ClockFile.open(directory, wall, nanoTime);
    }
}

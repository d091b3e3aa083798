package io.flotilla.suite.archive;

import io.flotilla.cluster.ClusterSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** An object store on this machine that can be made to fail. Threading: one thread changes the fault. */
interface TestStore extends AutoCloseable {
    /** The implementations. */
    enum Kind {
        DIRECTORY,
        S3;

        TestStore start(Path directory, long seed) throws IOException {
            return this == S3 ? new SeaweedStore(directory, seed) : new MountedStore(directory);
        }
    }

    String url();

    /** Returns the broker settings that give access to it, without {@code archive.url}. */
    Map<String, String> settings();

    /** Like {@link #settings}, but without what injects faults and takes processor time. */
    default Map<String, String> directSettings() {
        return settings();
    }

    /** Returns the faults that it has. */
    List<StoreFault> faults();

    /** Replaces the previous fault. */
    void inject(StoreFault fault) throws IOException;

    /** Returns the processor time that its server has used. */
    default Duration cpuTime() throws IOException {
        return Duration.ZERO;
    }

    /** Returns the settings of three or fewer brokers that back up into it. */
    default ClusterSettings backedUp(int brokers, Path directory) {
        return new ClusterSettings(brokers, directory, ClusterSettings.DEFAULT_HEAP_MIB, settings(), true)
                .with("archive.url", url());
    }

    @Override
    void close() throws IOException;
}

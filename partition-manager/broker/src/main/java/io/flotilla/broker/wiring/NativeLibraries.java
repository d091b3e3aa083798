package io.flotilla.broker.wiring;

import io.flotilla.raftlog.index.RocksIndexStore;
import io.flotilla.raftlog.io.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses where the native libraries are unpacked. That is the temporary directory, unless it is read-only or forbids running programs,
 * as in a hardened container.
 */
final class NativeLibraries {
    private static final Logger LOG = LoggerFactory.getLogger(NativeLibraries.class);

    private static final List<String> DIRECTORY_PROPERTIES = List.of(
            RocksIndexStore.LIBRARY_DIRECTORY_PROPERTY,
            "org.xerial.snappy.tempdir",
            "ZstdTempFolder",
            "io.netty.native.workdir",
            "org.apache.ratis.thirdparty.io.netty.native.workdir");

    private NativeLibraries() {}

    /** Must precede the first use of a library. The caller has locked the data directory. */
    static void prepare(Path dataDirectory) throws IOException {
        Path fallback = dataDirectory.resolve(".native");
        if (Files.exists(fallback)) { // some libraries get a new name at each start
            DurableFiles.deleteDirectory(fallback);
        }
        if (!canRunPrograms()) {
            Files.createDirectories(fallback);
            DIRECTORY_PROPERTIES.forEach(name -> System.setProperty(name, fallback.toString()));
            LOG.info(
                    "the temporary directory is read-only or noexec, so native libraries are unpacked in {}", fallback);
        }
    }

    private static boolean canRunPrograms() {
        try {
            File probe = File.createTempFile("flotilla-", ".probe");
            boolean executable = probe.setExecutable(true) && probe.canExecute();
            Files.delete(probe.toPath());
            return executable;
        } catch (IOException unwritable) {
            return false;
        }
    }
}

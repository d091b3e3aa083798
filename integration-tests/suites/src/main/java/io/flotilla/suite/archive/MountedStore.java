package io.flotilla.suite.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/** A directory behind a symbolic link, which stands in for a mount. */
final class MountedStore implements TestStore {
    private final Path directory;

    MountedStore(Path directory) throws IOException {
        this.directory = directory;
        Files.createDirectories(directory.resolve("objects"));
        Files.createDirectories(directory.resolve("mount-point"));
        inject(StoreFault.NONE);
    }

    @Override
    public String url() {
        return "file:" + directory.resolve("store");
    }

    @Override
    public Map<String, String> settings() {
        return Map.of();
    }

    @Override
    public List<StoreFault> faults() {
        return List.of(StoreFault.DOWN);
    }

    @Override
    public void inject(StoreFault fault) throws IOException {
        Path link = Files.createSymbolicLink(
                directory.resolve("next"), Path.of(fault == StoreFault.DOWN ? "mount-point" : "objects"));
        Files.move(link, directory.resolve("store"), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() {}
}

package io.flotilla.launcher;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;

/**
 * The data directory of a development cluster. Its file {@value #FILE} records the number of brokers as a default for
 * the next start. That file can be deleted: all durable state is in the brokers' own directories and the object store.
 */
final class DevDirectory {
    private static final String FILE = "dev.properties";
    private static final String BROKERS = "brokers";

    private final Path path;

    private DevDirectory(Path path) {
        this.path = path;
    }

    /** Creates the directory if necessary. */
    static DevDirectory open(Path path) throws IOException {
        return new DevDirectory(Files.createDirectories(path.toAbsolutePath().normalize()));
    }

    /** Returns the default location according to the XDG Base Directory Specification. */
    static Path defaultPath(Map<String, String> environment) {
        String dataHome = environment.get("XDG_DATA_HOME");
        Path base = dataHome == null || dataHome.isEmpty()
                ? Path.of(System.getProperty("user.home"), ".local", "share")
                : Path.of(dataHome);
        return base.resolve("flotilla").resolve("dev");
    }

    /** Whether the path holds a cluster, judging by the first broker's directory. */
    static boolean hasData(Path path) {
        return Files.exists(path.resolve("broker-1"));
    }

    Path path() {
        return path;
    }

    /**
     * Returns the directory of the backup, which is created for a new cluster. An existing cluster without one gets
     * none, since its feature level may be too low.
     */
    Optional<Path> objectStore() throws IOException {
        Path store = path.resolve("archive");
        if (!hasData(path)) {
            Files.createDirectories(store);
        }
        return Optional.of(store).filter(Files::isDirectory);
    }

    /** Returns the recorded number of brokers; empty for a new directory. */
    OptionalInt brokers() throws IOException {
        Path file = path.resolve(FILE);
        if (!Files.exists(file)) {
            return OptionalInt.empty();
        }
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            properties.load(reader);
        }
        String count = properties.getProperty(BROKERS, "");
        try {
            return OptionalInt.of(Integer.parseInt(count));
        } catch (NumberFormatException damaged) {
            throw new IOException(file + " says brokers=" + count + "; delete it and pass --brokers", damaged);
        }
    }

    void rememberBrokers(int count) throws IOException {
        Properties properties = new Properties();
        properties.setProperty(BROKERS, Integer.toString(count));
        Path fresh = path.resolve(FILE + ".new");
        try (Writer writer = Files.newBufferedWriter(fresh, StandardCharsets.UTF_8)) {
            properties.store(writer, null);
        }
        Files.move(fresh, path.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    }
}

package io.flotilla.suite.security;

import io.flotilla.chaos.fault.MetricsPage;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.client.ClientSecurity;
import io.flotilla.client.ClientSettings;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster that is set up through the command line, as an operator would do it. Keys and passwords belong in its
 * {@code keys} directory; {@link #close} fails if one is found anywhere else.
 */
final class SecuredCluster implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    static final int HEAP_MIB = 1024;

    /** The values of the {@code security} setting. */
    enum Mode {
        OFF,
        OPTIONAL,
        REQUIRED
    }

    final Path directory;
    final Path keys;
    final ProcessCluster cluster;
    final SecretScanner secrets;
    final CommandRunner commands;
    private final Map<Integer, String> settings = new HashMap<>();
    private final Map<Integer, Mode> modes = new HashMap<>();

    private SecuredCluster(Path directory, ProcessCluster cluster) throws IOException {
        this.directory = directory;
        this.keys = Files.createDirectory(directory.resolve("keys"));
        this.cluster = cluster;
        this.secrets = new SecretScanner(directory, keys);
        this.commands = new CommandRunner(Files.createDirectory(directory.resolve("seen")));
    }

    static SecuredCluster start(Path directory, int brokers, Mode mode, String tlsProvider) throws IOException {
        return start(directory, brokers, mode, tlsProvider, (id, settings) -> settings);
    }

    /** @param editor changes the text of each broker's configuration file */
    static SecuredCluster start(
            Path directory, int brokers, Mode mode, String tlsProvider, BiFunction<Integer, String, String> editor)
            throws IOException {
        Map<String, String> more =
                Map.of("auto.create.topics.enable", "true", "topic.delete.grace.ms", "0", "tls.provider", tlsProvider);
        SecuredCluster securedCluster = new SecuredCluster(
                directory, ProcessCluster.prepare(new ClusterSettings(brokers, directory, HEAP_MIB, more, true)));
        try {
            securedCluster.createCertificates();
            for (int id : securedCluster.cluster.brokerIds()) {
                securedCluster.settings.put(
                        id, editor.apply(id, Files.readString(securedCluster.cluster.configFile(id))));
                securedCluster.configure(id, mode, securedCluster.keys);
            }
            securedCluster.cluster.startAll();
            return securedCluster;
        } catch (IOException | RuntimeException failure) {
            securedCluster.cluster.close();
            throw failure;
        }
    }

    /** Creates or renews the certificates of all brokers and of the user carol. */
    void createCertificates() throws IOException {
        String brokers =
                cluster.brokerIds().stream().map(id -> id + "=127.0.0.1").collect(Collectors.joining(" "));
        commands.flotilla(0, "cert create " + brokers + " --user carol --directory %s", keys);
        secrets.addKeys();
    }

    /**
     * Writes a broker's configuration for its next start, using the output of {@code cert create} in
     * {@code certificates}.
     */
    void configure(int id, Mode mode, Path certificates) throws IOException {
        String tls = Files.readString(certificates.resolve("broker-" + id + "/tls.properties"))
                .replace("security=required", "security=" + mode.name().toLowerCase(Locale.ROOT))
                .replace("tls.provider=auto", ""); // the suite chooses the provider
        Files.writeString(cluster.configFile(id), settings.get(id) + tls);
        modes.put(id, mode);
    }

    /**
     * Runs a command that must succeed. It authenticates with broker 1's certificate, unless some broker has security
     * turned off.
     */
    String runAsAdmin(String line, Object... values) throws IOException {
        boolean plain = modes.containsValue(Mode.OFF);
        Object where = plain ? cluster.bootstrap() : cluster.configFile(1);
        Object[] all = Stream.concat(Stream.of(values), Stream.of(where)).toArray();
        return commands.flotilla(0, line + (plain ? " -b %s" : " --broker %s"), all);
    }

    /**
     * Creates a user with access to the topics and groups whose names start with the user's name, and returns the
     * credentials in its profile.
     */
    ClientSecurity user(String name) throws IOException {
        Path profile = keys.resolve(name + ".properties");
        runAsAdmin("user create %s --save-profile %s", name, profile);
        runAsAdmin("acl grant %s --produce %s --consume %s --group %s", name, name + "*", name + "*", name + "*");
        ClientSecurity security = ClientSettings.profile(profile.toString()).security();
        secrets.add(security.login().orElseThrow());
        return security;
    }

    /** Creates a topic with a replica on every broker. */
    Topic topic(String name, int partitions) throws IOException {
        runAsAdmin("topic create %s -p %s -r %s", name, partitions, modes.size());
        awaitHealthy();
        return new Topic(name, partitions, modes.size(), Map.of());
    }

    void awaitHealthy() throws IOException {
        runAsAdmin("cluster show --wait healthy=" + TIMEOUT.toSeconds() + "s");
    }

    /** Returns the sum of a metric over all labels and brokers, and saves the metrics pages for the secret scan. */
    long metric(String name) throws IOException {
        List<String> lines = new ArrayList<>();
        for (int id : cluster.runningIds()) {
            String page = MetricsPage.read(cluster.httpAddress(id), TIMEOUT);
            lines.addAll(commands.record(page).lines().toList());
        }
        return lines.stream()
                .filter(line -> line.startsWith(name))
                .map(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .reduce(Long::sum)
                .orElseThrow(() -> new IllegalStateException("no broker reports " + name));
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }

    /** Runs the tasks in parallel and returns their results when all have finished. */
    static <T> List<T> inParallel(List<Callable<T>> tasks) {
        ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> task : threads.invokeAll(tasks)) {
                results.add(task.get());
            }
            return results;
        } catch (ExecutionException failure) {
            throw new IllegalStateException(failure.getCause());
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interruption);
        } finally {
            threads.shutdownNow();
        }
    }

    @Override
    public void close() throws IOException {
        try (cluster) {
            metric("flotilla_");
            for (int id : cluster.runningIds()) {
                String line = commands.run(0, "ps -ww -o args= -p %s", cluster.pid(id));
                require(line.contains("--config"), "ps does not show the whole command of broker " + id + ": " + line);
            }
        }
        secrets.requireNowhere(cluster.dataDirectory(1));
    }
}

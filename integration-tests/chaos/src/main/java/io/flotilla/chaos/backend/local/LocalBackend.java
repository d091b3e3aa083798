package io.flotilla.chaos.backend.local;

import io.flotilla.chaos.backend.Backend;
import io.flotilla.chaos.fault.Fault;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultRegistry;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.RoleResolver;
import io.flotilla.chaos.fault.journal.Journal;
import io.flotilla.chaos.fault.shim.Shim;
import io.flotilla.chaos.inject.Failpoints;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A cluster of processes on this machine, by default on its loopback address. If a fault of links may be asked for there,
 * brokers and clients reach brokers through proxies; this harness asks them directly.
 */
public final class LocalBackend implements Backend {
    /** At INFO, brokers log the votes and leaders that the checker needs. */
    private static final String ELECTIONS_LEVEL = "flotilla.elections.level";

    /** The session timeout of the harness's group members, for the protocol in which the broker sets it. */
    private static final Map<String, String> DEFAULTS = Map.of("group.consumer.session.timeout.ms", "6000");

    private final ProcessCluster cluster;
    private final Environment environment;
    private final ShimSetup shim;
    private final Journal journal;
    private final List<Long> journaled;
    private final RoleResolver roleResolver;
    private final FaultRegistry registry;
    private final FaultContext faultContext;
    private boolean closed;

    private LocalBackend(
            ProcessCluster cluster,
            Environment environment,
            ShimSetup shim,
            Journal journal,
            List<Long> journaled,
            LocalSettings settings) {
        this.cluster = cluster;
        this.environment = environment;
        this.shim = shim;
        this.journal = journal;
        this.journaled = journaled;
        this.roleResolver = new RoleResolver(cluster);
        this.registry = new FaultRegistry();
        this.faultContext =
                new FaultContext(cluster, roleResolver, journal, settings.directory(), settings.readyTimeout());
        StandardFaults.register(registry, faultContext);
        shim.register(registry, faultContext);
        environment.register(registry, faultContext);
    }

    /**
     * Starts the brokers on empty or existing data directories and waits until all are ready.
     *
     * @throws IOException    if the directory of the run cannot be written
     * @throws FaultException if a broker does not become ready, with the last lines of its log
     */
    public static LocalBackend open(LocalSettings settings) throws IOException {
        return open(settings, settings.brokers());
    }

    /** The first brokers start, so many of them; the others have directories and addresses, and the caller starts them. */
    public static LocalBackend open(LocalSettings settings, int startedAtFirst) throws IOException {
        return open(settings, startedAtFirst, journal -> new LoopbackEnvironment(settings.enabled()));
    }

    /** The same with brokers that live elsewhere on this machine. */
    public static LocalBackend open(LocalSettings settings, Environment.Factory maker) throws IOException {
        return open(settings, settings.brokers(), maker);
    }

    private static LocalBackend open(LocalSettings settings, int startedAtFirst, Environment.Factory maker)
            throws IOException {
        System.setProperty(ELECTIONS_LEVEL, "INFO");
        Journal journal = Journal.open(settings.directory());
        try {
            return open(settings, startedAtFirst, maker.create(journal), journal);
        } catch (IOException | RuntimeException failure) {
            journal.close();
            throw failure;
        }
    }

    private static LocalBackend open(
            LocalSettings settings, int startedAtFirst, Environment environment, Journal journal) throws IOException {
        try {
            var placement = new LocalPlacement(environment.placement(), journal, settings.directory());
            Map<String, String> overrides = new HashMap<>(DEFAULTS);
            overrides.putAll(settings.overrides());
            ProcessCluster cluster = ProcessCluster.prepare(
                    new ClusterSettings(settings.brokers(), settings.directory(), settings.heapMib(), overrides)
                            .withKafka(),
                    placement);
            try {
                List<Long> journaled = cluster.brokerIds().stream()
                        .map(id -> journal.add(
                                Journal.PROCESS_FILE,
                                List.of(placement.processFile(id).toString()),
                                List.of()))
                        .toList();
                List<String> flags = new ArrayList<>(settings.jvmFlags());
                Optional<Failpoints> failpoints = failpoints(settings);
                failpoints.ifPresent(made -> flags.addAll(made.jvmFlags(Optional.empty())));
                if (!flags.isEmpty()) {
                    cluster.brokerIds().forEach(id -> placement.set(id, "JAVA_TOOL_OPTIONS", String.join(" ", flags)));
                }
                environment.prepared(cluster);
                ShimSetup shim = ShimSetup.make(settings, cluster.brokerIds(), placement);
                List<Integer> first = cluster.brokerIds().subList(0, startedAtFirst);
                first.forEach(cluster::launch);
                first.forEach(cluster::awaitReady);
                var backend = new LocalBackend(cluster, environment, shim, journal, journaled, settings);
                failpoints.ifPresent(made -> made.register(backend.registry, backend.faultContext));
                EnumSet.allOf(FaultId.class).stream()
                        .filter(id -> !settings.enabled().contains(id))
                        .forEach(id -> backend.registry.exclude(id, "it was not enabled when the cluster was started"));
                return backend;
            } catch (IOException | RuntimeException failure) {
                closeQuietly(cluster);
                if (failure instanceof IllegalStateException) {
                    throw new FaultException("the cluster did not start: " + failure.getMessage(), failure);
                }
                throw failure;
            }
        } catch (IOException | RuntimeException failure) {
            environment.close();
            throw failure;
        }
    }

    /** Returns none if the brokers already have Byteman rules, since a JVM has only one agent. */
    private static Optional<Failpoints> failpoints(LocalSettings settings) {
        boolean possible = settings.enabled().stream().anyMatch(Failpoints::provides)
                && settings.jvmFlags().stream().noneMatch(flag -> flag.startsWith("-javaagent:"));
        return possible ? Optional.of(new Failpoints(settings.directory(), settings.enabled())) : Optional.empty();
    }

    /** Kills the brokers. An earlier exit is no error here, since {@link #unexpectedExits} reports it. */
    private static void closeQuietly(ProcessCluster cluster) {
        try {
            cluster.close();
        } catch (IllegalStateException unexpectedExits) {
            // See above.
        }
    }

    /** Returns the registry, to which a caller may add faults. */
    public FaultRegistry registry() {
        return registry;
    }

    /** Returns the context that additional faults need. */
    public FaultContext site() {
        return faultContext;
    }

    /** @throws FaultException if the brokers run without it */
    public Shim shim() {
        return shim.require();
    }

    /** The processes themselves. */
    public ProcessCluster cluster() {
        return cluster;
    }

    @Override
    public String name() {
        return environment.name();
    }

    @Override
    public Set<FaultId> faults() {
        return registry.possible();
    }

    @Override
    public Fault fault(FaultSpec spec, long seed) {
        return registry.create(spec, seed);
    }

    @Override
    public String bootstrap() {
        return environment.bootstrap(cluster);
    }

    @Override
    public String bootstrapServers() {
        return environment.bootstrapServers(cluster);
    }

    @Override
    public List<Integer> nodes() {
        return cluster.brokerIds();
    }

    @Override
    public List<Integer> respondingNodes() {
        return cluster.respondingIds();
    }

    @Override
    public String address(int node) {
        return cluster.address(node);
    }

    @Override
    public String httpAddress(int node) {
        return cluster.httpAddress(node);
    }

    @Override
    public Optional<Path> logFile(int node) {
        return Optional.of(cluster.log(node).file());
    }

    @Override
    public Optional<Path> dataDirectory(int node) {
        return Optional.of(cluster.dataDirectory(node));
    }

    @Override
    public Optional<Long> pid(int node) {
        return cluster.isRunning(node) ? Optional.of(cluster.pid(node)) : Optional.empty();
    }

    @Override
    public List<String> unexpectedExits() {
        return cluster.unexpectedExits();
    }

    @Override
    public void restartAll() {
        stopAll();
        try {
            cluster.startAll();
        } catch (IllegalStateException failure) {
            throw new FaultException("the cluster did not start again: " + failure.getMessage(), failure);
        }
    }

    @Override
    public boolean stopAll() {
        try {
            cluster.runningIds().forEach(cluster::stop);
        } catch (IllegalStateException failure) {
            throw new FaultException("a broker did not shut down gracefully: " + failure.getMessage(), failure);
        }
        return true;
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        roleResolver.close();
        shim.close();
        closeQuietly(cluster);
        environment.close();
        journaled.forEach(journal::done);
        journal.close();
    }
}

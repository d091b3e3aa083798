package io.flotilla.chaos.backend.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.chaos.fault.Fault;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import io.flotilla.chaos.fault.Target;
import io.flotilla.chaos.history.RunClock;
import io.flotilla.chaos.port.grpc.GrpcClientFactory;
import io.flotilla.chaos.workload.AppendWorkload;
import io.flotilla.chaos.workload.ClientThreads;
import io.flotilla.chaos.workload.ReadWorkload;
import io.flotilla.chaos.workload.Recorder;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.ValueCodec;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.chaos.workload.WorkloadSettings;
import io.flotilla.client.NewTopic;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each kind of fault in turn hits one cluster, proves itself, and leaves all brokers running. */
@Tag("faults")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LocalFaultsTest {
    private static final int BROKERS = 3;
    private static final int PARTITIONS = 6;
    private static final long SEED = 42;
    private static final Duration SERVICE_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    /** Two producers send 100 records a second, spread over all partitions, so that every disk is always written. */
    private static final WorkloadSettings AMOUNTS = new WorkloadSettings(
            SEED, PARTITIONS, 100, 2, 1, 1024, 1, CALL_TIMEOUT, CALL_TIMEOUT, CALL_TIMEOUT, SERVICE_TIMEOUT);

    private static final Set<FaultId> ENABLED = EnumSet.complementOf(EnumSet.of(
                    FaultId.PARTITION,
                    FaultId.PARTITION_ONE_WAY,
                    FaultId.PARTIAL_PARTITION,
                    FaultId.RESET,
                    FaultId.SLOW_LINK,
                    FaultId.LOSSY_LINK,
                    FaultId.DAMAGED_LINK,
                    FaultId.NARROW_LINK,
                    FaultId.SWIZZLE))
            .stream()
            .filter(id -> !id.isOptIn())
            .collect(Collectors.toSet());

    @TempDir
    @SuppressWarnings("NullAway.Init") // set before the cluster starts
    static Path directory;

    private static LocalBackend backend;
    private static Recorder recorder;
    private static ClientThreads threads;
    private static List<Workload> workloads;

    @BeforeAll
    static void startCluster() throws IOException {
        backend = LocalBackend.open(new LocalSettings(BROKERS, directory, 192, Map.of(), List.of()).enabling(ENABLED));
        backend.cluster().client().admin().createTopic(NewTopic.of("orders", PARTITIONS, BROKERS));
        for (int broker : backend.respondingNodes()) { // createTopic does not wait for every replica
            Supplier<List<ReplicaDescription>> replicas =
                    () -> backend.site().roles().replicas(broker);
            FaultContext.await(
                    SERVICE_TIMEOUT,
                    "broker " + broker + " to create its replicas",
                    () -> replicas.get().size() == PARTITIONS,
                    () -> replicas.get().toString());
        }
        recorder = Recorder.open(directory.resolve("history"), "run", new RunClock());
        threads = new ClientThreads(recorder);
        WorkloadContext context = new WorkloadContext(
                recorder, new ValueCodec(SEED), new GrpcClientFactory(), backend.bootstrap(), threads, AMOUNTS);
        Topic topic = new Topic("orders", PARTITIONS, BROKERS, Map.of());
        workloads = List.of(
                AppendWorkload.idempotent(context, topic, 1), ReadWorkload.tail(context, topic.partitionNames()));
    }

    @AfterAll
    static void stopCluster() {
        threads.close();
        workloads.forEach(Workload::close);
        recorder.close();
        backend.close();
    }

    @AfterEach
    void allBrokersRun() {
        assertThat(backend.respondingNodes()).containsExactly(1, 2, 3);
        assertThat(backend.unexpectedExits()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "KILL,             LEADER,      1, '',                                exit code 137",
        "TERMINATE,        CONTROLLER,  1, '',                                exit codes by broker",
        "PAUSE,            FOLLOWER,    2, '',                                state T of brokers",
        "PAUSE,            COORDINATOR, 1, mode=strobe,                       state T 3 times",
        "ROLLING_RESTART,  ANY,         1, gap.ms=100,                        new processes: broker",
        "METADATA_LOSS,    ANY,         1, '',                                2 of 3 voters of the metadata are gone",
        "SCARCE_RESOURCES, LEADER,      1, percent=10,                        ''",
        "SCARCE_RESOURCES, ANY,         1, what=gc,                           full garbage collections",
        "SLOW_DISK,        LEADER,      1, delay.ms=50,                       calls intercepted",
        "FULL_DISK,        FOLLOWER,    1, '',                                calls intercepted",
        "IO_ERROR,         LEADER,      1, '',                                calls intercepted",
        "LYING_DISK,       ALL,         1, '',                                calls intercepted",
        "TORN_WRITE,       LEADER,      1, unit=512,                          exit codes [137]",
        "CLOCK,            ANY,         1, by.ms=-7200000,                    says that it is ahead by -7",
        "CLOCK,            ANY,         1, 'mode=rate percent=1000',          clock reads",
        "BIT_ROT,          FOLLOWER,    1, 'unit=replica heal.ms=1000',       replica",
        "BIT_ROT,          FOLLOWER,    1, 'state=running heal.ms=1000',      broker",
        "WIPE,             ANY,         1, '',                                other data directories",
        "TRANSFER_STORM,   ALL,         1, every.ms=300,                      terms began",
        "MEMBERSHIP,       ALL,         1, partitions=2,                      have other replicas than before",
        "CLIENT_FAULT,     LEADER,      1, connections=80,                    other clients got a response",
        "FAILPOINT,        LEADER,      1, 'point=reply action=halt',         1 times at reply"
    })
    void shouldInjectAndVerifyTheFaultAndLeaveAllBrokersRunning(
            FaultId id, Target.Role role, int count, String parameters, String proof) {
        Map<String, String> named = new TreeMap<>();
        for (String parameter : parameters.isEmpty() ? new String[0] : parameters.split(" ", -1)) {
            named.put(parameter.split("=", 2)[0], parameter.split("=", 2)[1]);
        }
        Fault fault = backend.fault(new FaultSpec(id, new Target(role, count), new TreeMap<>(named)), SEED);
        try {
            assertThat(fault.arm()).isNotEmpty();
            assertThat(fault.verify()).contains(proof);
        } finally {
            fault.disarm();
            fault.disarm();
            if (fault instanceof SlowRecoveryFault lingering) {
                lingering.awaitRecovery();
            }
        }
        long before = recorder.count("send ok");
        FaultContext.await(
                SERVICE_TIMEOUT,
                "one more acknowledged record",
                () -> recorder.count("send ok") > before,
                () -> recorder.counts().toString());
    }

    /**
     * The disk tells of free bytes all the while, as one that is out of inodes does; RocksDB gives up resuming on such a disk.
     * It is full several times, since a broker that was writing metadata ends, and its start opens everything anyway.
     */
    @RepeatedTest(value = 4, failureThreshold = 1)
    @Order(1) // other faults move and damage replicas
    void shouldOpenAllReplicasAgainWhenAFullDiskHasRoom() {
        var spec = new FaultSpec(
                FaultId.FULL_DISK, Target.of(Target.Role.FOLLOWER), new TreeMap<>(Map.of("room.kib", "1048576")));
        SlowRecoveryFault fault = (SlowRecoveryFault) backend.fault(spec, SEED);
        int victim = fault.arm().get(0);
        Supplier<List<ReplicaRole>> roles = () -> backend.site().roles().replicas(victim).stream()
                .map(ReplicaDescription::role)
                .toList();
        try {
            FaultContext.await(
                    SERVICE_TIMEOUT,
                    "broker " + victim + " to end, or a replica of it to fail",
                    () -> backend.pid(victim).isEmpty() || roles.get().contains(ReplicaRole.FAILED),
                    () -> roles.get().toString());
        } finally {
            fault.disarm();
            fault.awaitRecovery();
        }

        assertThat(roles.get()).hasSize(PARTITIONS).doesNotContain(ReplicaRole.FAILED);
    }

    @Test
    void shouldRefuseAParameterThatNoFaultHas() {
        var spec = new FaultSpec(FaultId.KILL, Target.of(Target.Role.ANY), new TreeMap<>(Map.of("restart", "1")));

        assertThatThrownBy(() -> backend.fault(spec, SEED))
                .isInstanceOf(FaultException.class)
                .hasMessageContaining("restart.ms");
    }

    @Test
    void shouldRefuseToDestroyMoreThanAMinority() {
        var spec = new FaultSpec(FaultId.WIPE, new Target(Target.Role.ANY, 2), new TreeMap<>());
        Fault fault = backend.fault(spec, SEED);

        assertThatThrownBy(fault::arm).isInstanceOf(FaultException.class).hasMessageContaining("beyond=true");

        fault.disarm();
    }

    @Test
    void shouldExcludeWhatWasNotEnabled() {
        assertThat(backend.faults()).contains(FaultId.KILL, FaultId.IO_ERROR).doesNotContain(FaultId.PARTITION);
    }
}

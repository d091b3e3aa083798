package io.flotilla.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonParser;
import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.GroupPhase;
import io.flotilla.client.GroupSettings;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.TopicPartition;
import io.flotilla.cluster.SystemCommand;
import io.flotilla.console.Console;
import io.flotilla.console.ConsoleSettings;
import io.flotilla.operator.Operator;
import io.flotilla.operator.RaftStateLoss;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.secured.Shell;
import io.flotilla.stored.BrokerCertificates;
import io.flotilla.transactions.LostMarkers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Each test breaks a cluster of its own. The doctor and the console must then both report its causes, and no others. */
@Tag("console")
@Execution(ExecutionMode.CONCURRENT) // they mostly wait for the coordinator's measurements
final class BrokenClustersTest {
    /** Less than the time between two measurements. */
    private static final Duration STUCK_AFTER = Duration.ofSeconds(9);

    private static final Duration POLL = Duration.ofMillis(50);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Browser BROWSER = new Browser();

    private final Path directory;
    private final Map<Integer, Map<String, String>> settings = new ConcurrentHashMap<>();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    /** A healthy cluster with its console. */
    private record Running(EmbeddedCluster cluster, Operator operator, FlotillaClient client, Console console) {}

    BrokenClustersTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @AfterAll
    static void closeBrowser() {
        BROWSER.close();
    }

    private <T extends AutoCloseable> T own(T resource) {
        resources.push(resource);
        return resource;
    }

    /** @param replicas the brokers of the topic orders, which has one record */
    private Running start(int brokers, String replicas) throws IOException {
        EmbeddedCluster cluster = own(EmbeddedCluster.start(
                new EmbeddedSettings(brokers, directory.resolve("data"), 0),
                id -> settings.getOrDefault(id, Map.of())));
        Operator operator = new Operator(cluster);
        operator.createOn("orders", replicas);
        operator.awaitHealthy();
        return new Running(
                cluster,
                operator,
                own(FlotillaClient.connect(cluster.bootstrap())),
                own(Console.start(
                        ConsoleSettings.local(0, STUCK_AFTER, Optional.empty()),
                        ClientSettings.of(cluster.bootstrap()),
                        ClusterClient::withoutProbe)));
    }

    /** @param evidence what both must say */
    private static void assertDiagnosis(Running running, int exitCode, String evidence, String... causes) {
        Browser.patiently().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            Shell doctor = running.operator().run("doctor -o jsonl --stuck-after " + STUCK_AFTER.toSeconds());
            assertThat(doctor.out().lines().map(line -> JsonParser.parseString(line)
                            .getAsJsonObject()
                            .get("cause")
                            .getAsString()))
                    .as("%s", doctor)
                    .containsExactly(causes);
            assertThat(doctor.out()).contains(evidence);
            assertThat(doctor.exitCode()).isEqualTo(exitCode);
        });
        synchronized (BROWSER) {
            BROWSER.open(running.console().url());
            Browser.patiently().untilAsserted(() -> assertThat(
                            BROWSER.strings(
                                    "return [...document.querySelectorAll('.finding')].map((finding) => finding.dataset.cause)"))
                    .containsExactly(causes));
            BROWSER.awaitText(evidence);
            BROWSER.open("about:blank");
        }
    }

    private static void produce(Running running, int count) {
        try (Producer producer = running.client().producer()) {
            IntStream.range(0, count).forEach(number -> producer.send(ProducerRecord.of(ORDERS, null, new byte[1]))
                    .join());
        }
    }

    @Test
    void shouldFindAMajorityOfTheBrokersDown() throws IOException {
        Running running = start(3, "1,2,3");
        running.cluster().kill(1);
        running.cluster().kill(2);

        assertDiagnosis(
                running,
                9,
                "Bring brokers 1, 2 back",
                "metadata_without_leader",
                "majority_down",
                "broker_down",
                "broker_down");
    }

    @Test
    void shouldFindThePartitionWhoseOnlyBrokerIsDown() throws IOException {
        Running running = start(3, "2");
        running.cluster().kill(2);

        assertDiagnosis(running, 9, "Affected: orders-0.", "majority_down", "broker_down");
    }

    @Test
    void shouldFindABrokerThatHangs() throws IOException {
        Running running = start(3, "1,2,3");
        running.cluster().pause(1);

        assertDiagnosis(running, 8, "Broker 1 does not respond", "broker_down");
    }

    @Test
    void shouldFindABrokerThatIsCutOff() throws IOException {
        Running running = start(3, "1,2,3");
        running.cluster().cut(1);

        assertDiagnosis(running, 8, "Broker 1 is cut off", "broker_isolated");
    }

    @Test
    void shouldFindAFollowerThatItsLeaderCannotReach() throws IOException {
        Running running = start(5, "4,5,1");
        Browser.patiently().until(() -> running.cluster().leaderOf("orders", 0).equals(OptionalInt.of(4)));
        running.cluster().cut(4, 5);
        produce(running, 3);

        assertDiagnosis(running, 8, "check the network between brokers 4 and 5", "follower_behind");
    }

    @Test
    void shouldFindAFullDisk() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "mounting a file system needs root");
        Path disk = Files.createDirectories(directory.resolve("data/broker-3"));
        SystemCommand.run("mount", "-t", "tmpfs", "-o", "size=256m", "tmpfs", disk.toString());
        own(() -> SystemCommand.run("umount", "-l", disk.toString()));
        settings.put(3, Map.of("disk.reserve.bytes", Integer.toString(128 << 20)));
        Running running = start(3, "1,2,3");

        Files.write(disk.resolve("ballast"), new byte[(int) disk.toFile().getUsableSpace() - (100 << 20)]);

        assertDiagnosis(running, 9, "The disk of broker 3 is full", "disk_full");
    }

    @Test
    void shouldFindAFailedReplica() throws IOException {
        Running running = start(1, "1");
        GroupId group = RaftStateLoss.groupOf(running.operator(), "orders");
        running.cluster().stop(1);
        RaftStateLoss.inject(directory.resolve("data/broker-1"), group);
        running.cluster().restart(1);

        assertDiagnosis(running, 9, "The replica on broker 1 has failed", "majority_down", "replica_failed");
    }

    @Test
    void shouldFindACertificateThatIsAboutToExpire() throws IOException {
        settings.putAll(BrokerCertificates.issue(directory.resolve("tls"), 1, 13));

        assertDiagnosis(start(1, "1"), 8, "A certificate of broker 1 expires soon", "certificate_expiring");
    }

    @Test
    void shouldFindCertificateFilesThatWouldFailARestart() throws IOException {
        settings.putAll(BrokerCertificates.issue(directory.resolve("tls"), 1));
        Running running = start(1, "1");
        Files.writeString(
                Path.of(Objects.requireNonNull(settings.get(1)).getOrDefault("tls.certificate.file", "")),
                "half copied");

        assertDiagnosis(running, 8, "it would not start again", "certificate_files_invalid");
    }

    @Test
    void shouldFindTheMemberThatHangsInARebalance() throws IOException {
        Running running = start(1, "1");
        KafkaConsumer<String, String> slow = kafkaMember(running, "slow");
        Browser.patiently()
                .until(() -> slow.poll(POLL).isEmpty() && !slow.assignment().isEmpty());
        KafkaConsumer<String, String> late = kafkaMember(running, "late");
        Browser.patiently()
                .until(() -> late.poll(POLL).isEmpty()
                        && running.client().admin().groups().describe("billing").phase()
                                == GroupPhase.PREPARING_REBALANCE);

        assertDiagnosis(running, 8, "(client slow at 127.0.0.1) to rejoin", "rebalance_stuck");
    }

    private KafkaConsumer<String, String> kafkaMember(Running running, String clientId) {
        KafkaConsumer<String, String> member = own(new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        running.cluster().bootstrapServers(),
                        "group.id",
                        "billing",
                        "client.id",
                        clientId,
                        "request.timeout.ms",
                        "2000"),
                new StringDeserializer(),
                new StringDeserializer()));
        member.subscribe(List.of("orders"));
        return member;
    }

    @Test
    void shouldFindTheRecordOnWhichAMemberHangs() throws IOException {
        Running running = start(1, "1");
        produce(running, 9);
        running.client().admin().groups().reset("billing", Map.of(ORDERS, 4L));
        CountDownLatch never = new CountDownLatch(1);
        own(running.client()
                .consume(GroupSettings.of("billing", "orders").withClientId("worker"), record -> never.await()));
        own(never::countDown);

        assertDiagnosis(running, 8, "stuck at offset 4 of orders-0", "consumer_stuck");
    }

    @Test
    void shouldFindAGroupThatNobodyRuns() throws IOException {
        Running running = start(1, "1");
        running.client().admin().groups().reset("billing", Map.of(ORDERS, 0L));
        ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
        own(writer::shutdownNow);
        var unused = writer.scheduleWithFixedDelay(() -> produce(running, 1), 0, 1, TimeUnit.SECONDS);

        assertDiagnosis(running, 8, "Group billing has no members", "group_without_members");
    }

    @Test
    void shouldFindAnOffsetBehindRetention() throws IOException {
        Running running = start(1, "1");
        produce(running, 9);
        running.client().admin().groups().reset("billing", Map.of(ORDERS, 2L));
        running.client().admin().trim(ORDERS, 7);

        assertDiagnosis(running, 8, "it has missed up to 5 records", "offset_behind_retention");
    }

    @Test
    void shouldFindTheTransactionThatAGroupWaitsFor() throws IOException {
        Running running = start(1, "1");
        own(running.client().consume(GroupSettings.of("billing", "orders"), record -> {}));

        running.client().transactionalProducer("payer").inTransaction(transaction -> {
            transaction.send(ProducerRecord.of(ORDERS, null, new byte[1])).join();
            assertDiagnosis(
                    running,
                    8,
                    "Transaction payer has been open since offset 1",
                    "transaction_open",
                    "group_waits_for_transaction");
        });
    }

    @Test
    void shouldFindAHangingTransaction() throws IOException {
        Running running = start(1, "1");
        running.client().transactionalProducer("payer").inTransaction(transaction -> {
            transaction.send(ProducerRecord.of(ORDERS, null, new byte[1])).join();
            LostMarkers.commitWithout(
                    running.cluster(), 1, running.client().transactions().describe("payer"));
        });

        assertDiagnosis(running, 9, "flotilla transaction abort --topic orders --partition 0", "transaction_hanging");
    }
}

package io.flotilla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.broker.access.TestCa;
import io.flotilla.broker.config.ConfigSources.Loaded;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Membership;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Several Kafka listeners, in Flotilla's own form and as Compose files for Kafka have them. */
class KafkaListenersConfigTest {
    private static final String OWN = "GRPC://127.0.0.1:9094,INTERNAL://127.0.0.1:9095";

    /** What the container image sets. */
    private static final Map<String, String> IMAGE = Map.of(
            "FLOTILLA_DATA_DIR",
            "/var/lib/flotilla/data",
            "FLOTILLA_LISTENERS",
            "KAFKA://0.0.0.0:9092,GRPC://0.0.0.0:9094,INTERNAL://0.0.0.0:9095,HTTP://0.0.0.0:9096");

    /** With {@code #} in place of the variables' prefix. The further listener has Flotilla's default gRPC port. */
    private static final String COMPOSE = """
        #NODE_ID=1
        #PROCESS_ROLES=broker,controller
        #CONTROLLER_QUORUM_VOTERS=1@kafka:9093
        #CONTROLLER_LISTENER_NAMES=CONTROLLER
        #LISTENERS=EXTERNAL://:9094,INTERNAL://:9092,CONTROLLER://:9093
        #ADVERTISED_LISTENERS=INTERNAL://kafka:9092,EXTERNAL://localhost:29094
        #LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
        #INTER_BROKER_LISTENER_NAME=INTERNAL
        #OFFSETS_TOPIC_REPLICATION_FACTOR=1
        #HEAP_OPTS=-Xmx1g
        """;

    private static final String THREE_VOTERS = "#CONTROLLER_QUORUM_VOTERS=1@kafka:9093,2@b:9093,3@c:9093\n";

    private final Path directory;

    KafkaListenersConfigTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_", "KAFKA_CFG_", "FLOTILLA_"})
    void shouldOpenEveryClientListenerOfAComposeFile(String prefix) {
        BrokerConfig config = load(prefix, COMPOSE).config();

        assertThat(textOf(config.listeners())).isEqualTo("KAFKA_INTERNAL=0.0.0.0:9092 EXTERNAL=0.0.0.0:9094");
        assertThat(textOf(config.advertised())).isEqualTo("KAFKA_INTERNAL=kafka:9092 EXTERNAL=localhost:29094");
        assertThat(config.seeds()).hasToString("1@kafka:9194");
    }

    @Test
    void shouldKeepTheImagesHealthCheckAndKafkasDefaultsWithKafkasVariables() {
        Loaded loaded = load("KAFKA_", COMPOSE);

        assertThat(loaded.config().listeners().http()).hasValue(new HostPort("0.0.0.0", 9096));
        assertThat(loaded.config().autoCreateTopics()).isTrue();
        assertThat(loaded.warnings()).anyMatch(warning -> warning.contains("KAFKA_HEAP_OPTS"));
    }

    @Test
    void shouldBindTheAdvertisedPortsIfTheVariablesNameNoListeners() {
        BrokerConfig config = load("KAFKA_", COMPOSE + "#LISTENERS=\n").config();

        assertThat(textOf(config.listeners())).isEqualTo("KAFKA_INTERNAL=0.0.0.0:9092 EXTERNAL=0.0.0.0:29094");
        assertThat(config.seeds()).hasToString("1@kafka:9094");
    }

    @Test
    void shouldIgnoreKafkasVariablesAtABrokerWithItsOwnConfiguration() {
        Loaded loaded = load("KAFKA_", COMPOSE + "FLOTILLA_NODE_ID=2\nFLOTILLA_CLUSTER_SEEDS=1@a:9094\n");

        assertThat(loaded.config().nodeId()).isEqualTo(2);
        assertThat(textOf(loaded.config().listeners())).isEqualTo("KAFKA=0.0.0.0:9092");
        assertThat(loaded.warnings()).singleElement().asString().contains("KAFKA_ADVERTISED_LISTENERS", "no effect");
    }

    @Test
    void shouldGiveTheBrokersOfOneComposeFileTheSameSeedsWhateverTheirPortsAre() {
        String onAnotherPort = """
            #NODE_ID=2
            #LISTENERS=EXTERNAL://:9192,INTERNAL://:9092
            #ADVERTISED_LISTENERS=INTERNAL://:9092,EXTERNAL://localhost:9192
            """;

        BrokerConfig first = load("KAFKA_", COMPOSE + THREE_VOTERS).config();
        BrokerConfig second =
                load("KAFKA_", COMPOSE + THREE_VOTERS + onAnotherPort).config();

        assertThat(first.seeds()).isEqualTo(second.seeds());
        assertThat(first.listeners().kafkaListeners()).hasSize(2);
        assertThat(textOf(second.advertised())).isEqualTo("KAFKA_INTERNAL=b:9092 EXTERNAL=localhost:9192");
    }

    @Test
    void shouldAdvertiseTheVotersHostToBrokersAndTheListenersHostToClients() {
        BrokerConfig config = load("KAFKA_", COMPOSE + """
            #CONTROLLER_QUORUM_VOTERS=1@n1:9093,2@n2:9093,3@n3:9093
            #LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093
            #ADVERTISED_LISTENERS=PLAINTEXT://docker-host:19092
            """).config();

        assertThat(config.seeds()).hasToString("1@n1:9194,2@n2:9194,3@n3:9194");
        assertThat(config.advertised().internal()).hasToString("n1:9195");
        assertThat(textOf(config.advertised())).isEqualTo("KAFKA=docker-host:19092");
    }

    @Test
    void shouldKeepThePortsOfAClusterThatWasFormedWithOneListener() throws IOException {
        try (DataDirectory data = DataDirectory.open(directory, 1)) {
            data.join(new Membership("old", List.of(new Peer(PeerId.of(1, "aa"), "kafka", 9095))));
        }

        List<Loaded> configurations = List.of(
                load("FLOTILLA_", COMPOSE + "#DATA_DIR=" + directory), load("FLOTILLA_", COMPOSE + THREE_VOTERS));

        assertThat(configurations).allSatisfy(loaded -> {
            assertThat(loaded.config().advertised().grpc()).hasToString("kafka:9094");
            assertThat(textOf(loaded.config().advertised())).isEqualTo("KAFKA=kafka:9092");
            assertThat(loaded.warnings()).anyMatch(warning -> warning.startsWith("not opened: EXTERNAL"));
        });
    }

    @Test
    void shouldTakeTheGrpcPortFromTheSeeds() {
        BrokerConfig config =
                load("FLOTILLA_", COMPOSE + "#CLUSTER_SEEDS=1@kafka:7000").config();

        assertThat(config.listeners().internal()).hasToString("0.0.0.0:7001");
        assertThat(config.listeners().kafkaListeners()).hasSize(2);
    }

    @Test
    void shouldPrintAFileThatGivesTheSameListeners() throws IOException {
        Path file = Files.writeString(
                directory.resolve("printed"),
                ConfigSources.show(Optional.empty(), environment("KAFKA_", COMPOSE), Map.of()));

        BrokerConfig printed =
                ConfigSources.load(Optional.of(file), Map.of(), Map.of()).config();

        assertThat(printed.advertised())
                .isEqualTo(load("KAFKA_", COMPOSE).config().advertised());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HOST://:1,KAFKA://:2 | HOST://a:3 | KAFKA=127.0.0.1:2 HOST=a:3",
                "KAFKA://:1,host://b:2 | KAFKA://a:3 | KAFKA=a:3 HOST=b:2",
                "PLAINTEXT://:1,HOST://:2 | KAFKA://a:3 | PLAINTEXT=a:3 HOST=127.0.0.1:2",
                "KAFKA://:1 | PLAINTEXT://a:3 | KAFKA=a:3",
            })
    void shouldAdvertiseEveryListener(String bound, String advertised, String expected) {
        Map<String, String> settings = own(bound, "HOST:PLAINTEXT");
        settings.put("advertised.listeners", OWN + "," + advertised);

        assertThat(textOf(BrokerConfig.of(settings).advertised())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HOST://h:1 | OTHER:PLAINTEXT | name any further Kafka listener in listener.security.protocol.map",
                "HOST://h:1 | HOST:SASL | is not a security protocol",
                "HOST://h:1,KAFKA://h:1 | HOST:PLAINTEXT | its own port",
                "KAFKA://h:1,HOST://h:2 | HOST:SSL | security=required",
                "KAFKA://h:1 | KAFKA:SASL_SSL | security=required",
                "SASL_PLAINTEXT://h:1 | HOST:PLAINTEXT | security=required",
            })
    void shouldRefuseAListenerThatCannotDoWhatItsProtocolSays(String bound, String protocols, String remedy) {
        Map<String, String> settings = own(bound, protocols);
        settings.put("security", "off");

        assertThatThrownBy(() -> BrokerConfig.of(settings)).hasMessageContaining(remedy);
    }

    @Test
    void shouldRefuseTenTimesAsManyListenersAsABrokerCanHave() {
        List<Integer> ports = IntStream.rangeClosed(1, 10 * Listeners.KAFKA_LISTENERS_MAX)
                .boxed()
                .toList();
        Map<String, String> settings = own(
                ports.stream().map(port -> "L" + port + "://h:" + port).collect(Collectors.joining(",")),
                ports.stream().map(port -> "L" + port + ":PLAINTEXT").collect(Collectors.joining(",")));

        assertThatThrownBy(() -> BrokerConfig.of(settings)).hasMessageContaining("keep at most 16");
    }

    @Test
    void shouldNotOpenAFurtherListenerToOtherMachinesWithoutAWordOnSecurity() {
        BrokerConfig config = BrokerConfig.of(own("KAFKA://127.0.0.1:1,HOST://0.0.0.0:2", "HOST:PLAINTEXT"));

        assertThatThrownBy(() -> InsecureListenerException.check(config, false))
                .isInstanceOf(InsecureListenerException.class)
                .hasMessageContaining("0.0.0.0:2");
    }

    @Test
    void shouldSayWhatTheProtocolsOfASecuredBrokerMean() throws IOException {
        Map<String, String> settings =
                own("SASL_SSL://127.0.0.1:1,SASL_PLAINTEXT://a:2,PLAINTEXT://a:3", "HOST:PLAINTEXT");
        settings.putAll(TestCa.settings("required", new TestCa("brokers").write(directory, TestCa.ofBroker(1))));
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");

        assertThat(InsecureListenerException.protocolWarnings(BrokerConfig.of(settings)))
                .satisfiesExactly(
                        sasl -> assertThat(sasl).contains("a:2", "read and change records", "passwords", "PLAIN,"),
                        plain -> assertThat(plain).contains("a:3", "need TLS and a login"));

        settings.put("sasl.enabled.mechanisms", "GSSAPI");
        assertThatThrownBy(() -> BrokerConfig.of(settings)).hasMessageContaining("no client could log in");
    }

    private static Map<String, String> own(String kafkaListeners, String protocols) {
        return new HashMap<>(Map.of(
                "node.id", "1",
                "data.dir", "/srv/flotilla",
                "cluster.seeds", "1@127.0.0.1:9094",
                "listeners", OWN + "," + kafkaListeners,
                "listener.security.protocol.map", protocols));
    }

    /** Of several lines for one variable, the last counts. */
    private static Map<String, String> environment(String prefix, String lines) {
        Map<String, String> environment = new HashMap<>(IMAGE);
        lines.replace("#", prefix)
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(pair -> environment.put(pair[0], pair[1]));
        return environment;
    }

    private static Loaded load(String prefix, String lines) {
        return ConfigSources.load(Optional.empty(), environment(prefix, lines), Map.of());
    }

    private static String textOf(Listeners listeners) {
        return listeners.kafkaListeners().stream()
                .map(listener -> listener.name() + "=" + listener.address())
                .collect(Collectors.joining(" "));
    }
}

package io.flotilla.suite.differential;

import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.suite.kafka.KafkaCluster;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Starts one Kafka broker and one Flotilla broker, runs all scenarios against both, and compares the responses. */
final class DifferentialRun {
    private static final int HEAP_MIB = 512;

    /** Settings for both brokers that make their defaults equal. */
    private static final Map<String, String> SETTINGS =
            Map.of("auto.create.topics.enable", "false", "num.partitions", "1");

    private static final List<RequestScenario> SCENARIOS = List.of(
            ClusterScenarios::versions,
            ClusterScenarios::topics,
            ClusterScenarios::cluster,
            TopicScenarios::create,
            TopicScenarios::delete,
            TopicScenarios::grow,
            SettingScenarios::describe,
            SettingScenarios::alter,
            ProduceScenarios::append,
            ProduceScenarios::refuse,
            ProduceScenarios::idempotence,
            ReadScenarios::fetch,
            ReadScenarios::findOffsets,
            ReadScenarios::endOfEpochs,
            GroupScenarios::findCoordinator,
            GroupScenarios::join,
            OffsetScenarios::run,
            GroupAdminScenarios::administer,
            GroupAdminScenarios::heartbeat,
            ReadScenarios::delete,
            OperatorScenarios::run,
            AccessScenarios::run);

    private final Path directory;

    DifferentialRun(Path directory) {
        this.directory = directory;
    }

    /**
     * The result of a run.
     *
     * @param requests the number of requests sent to each broker
     * @param fields the number of response fields compared
     * @param intended the number of differences that are on the list of intended ones
     * @param faults messages; empty if the run passed
     */
    record Result(int requests, int fields, int intended, List<String> faults) {}

    Result run() throws IOException {
        Map<String, String> kafkaSettings = new HashMap<>(SETTINGS);
        kafkaSettings.put("group.initial.rebalance.delay.ms", "0");
        try (KafkaCluster kafka = KafkaCluster.start(new KafkaCluster.Settings(1, directory, HEAP_MIB, kafkaSettings));
                ProcessCluster flotilla =
                        ProcessCluster.start(new ClusterSettings(1, directory, HEAP_MIB, SETTINGS, true))) {
            HostPort address = HostPort.parse(flotilla.bootstrapServers());
            Map<ApiMessageType, ApiVersion> offered = RecordingClient.offeredAt(address);
            List<Exchange> theirs = runScenarios(HostPort.parse(kafka.bootstrapServers()), offered);
            List<Exchange> ours = runScenarios(address, offered);
            write("kafka-answers.txt", theirs);
            write("flotilla-answers.txt", ours);
            return compare(theirs, ours, offered);
        }
    }

    /** Saves the responses for inspection. A failed run keeps its directory. */
    private void write(String file, List<Exchange> exchanges) throws IOException {
        Files.write(
                directory.resolve(file),
                exchanges.stream().map(Exchange::toString).toList());
    }

    private static List<Exchange> runScenarios(HostPort address, Map<ApiMessageType, ApiVersion> offered)
            throws IOException {
        try (RecordingClient recordingClient = new RecordingClient(address, offered)) {
            for (RequestScenario requestScenario : SCENARIOS) {
                requestScenario.run(recordingClient);
            }
            return recordingClient.exchanges();
        }
    }

    private static Result compare(
            List<Exchange> kafka, List<Exchange> flotilla, Map<ApiMessageType, ApiVersion> offered) {
        Comparison comparison = new Comparison(kafka, flotilla);
        IntendedDifferences intended = IntendedDifferences.read();
        List<String> faults = new ArrayList<>();
        int covered = 0;
        for (Difference difference : comparison.differences()) {
            if (intended.covers(difference)) {
                covered++;
            } else {
                faults.add("differs: " + difference);
            }
        }
        intended.unused().forEach(line -> faults.add("no such difference any more, take the line out: " + line));
        untestedApis(kafka, offered).forEach(type -> faults.add("offered, and no scene asks for it: " + type));
        return new Result(kafka.size(), comparison.fields(), covered, faults);
    }

    private static Set<String> untestedApis(List<Exchange> exchanges, Map<ApiMessageType, ApiVersion> offered) {
        Set<String> asked = exchanges.stream()
                .map(exchange ->
                        exchange.request().substring(0, exchange.request().indexOf(':')))
                .collect(Collectors.toSet());
        Set<String> missing =
                offered.keySet().stream().map(type -> type.name).collect(Collectors.toCollection(TreeSet::new));
        missing.removeAll(asked);
        return missing;
    }
}

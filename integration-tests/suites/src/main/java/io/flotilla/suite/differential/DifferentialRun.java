package io.flotilla.suite.differential;

import io.flotilla.cluster.Brokers;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.suite.differential.scenario.Scenario;
import io.flotilla.suite.differential.wire.Recording;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.suite.kafka.KafkaCluster;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Starts a Kafka cluster and a Flotilla cluster for each setup, and runs the setup's scenarios against both.
 *
 * <p>Threading: all clusters run at the same time, because the scenarios spend most of their time waiting.
 */
final class DifferentialRun {
    private static final int CONCURRENT_SCENARIOS_MAX = 5;

    private final Path directory;

    DifferentialRun(Path directory) {
        this.directory = directory;
    }

    /** The recordings of one scenario on both clusters. */
    record Recorded(Recording kafka, Recording flotilla) {}

    /** @param offered the APIs and versions that Flotilla supports */
    record Result(List<Recorded> scenarios, Map<ApiMessageType, ApiVersion> offered) {}

    Result run(List<ClusterSetup> setups) throws IOException {
        List<Result> results = concurrently(
                setups.stream().<Callable<Result>>map(setup -> () -> run(setup)).toList());
        return new Result(
                results.stream().flatMap(result -> result.scenarios().stream()).toList(),
                results.get(0).offered());
    }

    private Result run(ClusterSetup setup) throws IOException {
        Path home = directory.resolve(setup.name());
        try (KafkaCluster kafka = setup.prepareKafka(home);
                ProcessCluster flotilla = setup.prepareFlotilla(home)) {
            concurrently(List.of(Executors.callable(kafka::startAll), Executors.callable(flotilla::startAll)));
            Map<ApiMessageType, ApiVersion> offered =
                    RecordingClient.offeredAt(addresses(flotilla).get(0));
            List<List<Recording>> both = concurrently(
                    List.of(() -> runStages(setup, kafka, offered), () -> runStages(setup, flotilla, offered)));
            return new Result(
                    IntStream.range(0, setup.scenarios().size())
                            .mapToObj(i ->
                                    new Recorded(both.get(0).get(i), both.get(1).get(i)))
                            .toList(),
                    offered);
        }
    }

    private static List<Recording> runStages(
            ClusterSetup setup, Brokers brokers, Map<ApiMessageType, ApiVersion> offered) throws IOException {
        List<Recording> recordings = new ArrayList<>();
        for (List<Scenario> stage : setup.stages()) {
            recordings.addAll(concurrently(stage.stream()
                    .<Callable<Recording>>map(scenario -> () -> record(scenario, brokers, offered))
                    .toList()));
        }
        return recordings;
    }

    /** A scenario that breaks off fails the suite, but does not keep the other scenarios from running. */
    private static Recording record(Scenario scenario, Brokers brokers, Map<ApiMessageType, ApiVersion> offered) {
        Recording recording = new Recording(scenario.name(), addresses(brokers), offered);
        try (recording) {
            scenario.steps().run(recording.connect(1), brokers);
        } catch (IOException | RuntimeException failure) {
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            recording.fail(trace.toString());
        }
        return recording;
    }

    private static List<HostPort> addresses(Brokers brokers) {
        return Stream.of(brokers.bootstrapServers().split(","))
                .map(HostPort::parse)
                .toList();
    }

    /** Returns the results in the order of the tasks, after all of them have ended. */
    private static <T> List<T> concurrently(List<Callable<T>> tasks) throws IOException {
        ExecutorService workers = Executors.newFixedThreadPool(CONCURRENT_SCENARIOS_MAX);
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> result : workers.invokeAll(tasks)) {
                results.add(result.get());
            }
            return results;
        } catch (ExecutionException failed) {
            throw new IOException(failed.getMessage(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the scenarios ran", interrupted);
        } finally {
            workers.shutdownNow();
        }
    }
}

package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * W9: scrapes the brokers' metrics for the partitions under test, so that the checker can compare them with the
 * history.
 */
public final class MetricsWorkload implements Workload {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final double SCRAPES_PER_SECOND = 1;

    private final Recorder recorder;
    private final Set<String> topics;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
    private final List<ClientThreads.ClientThread> threads = new ArrayList<>();

    private MetricsWorkload(Recorder recorder, Set<String> topics) {
        this.recorder = recorder;
        this.topics = topics;
    }

    /** @param addresses {@code host:port} of every broker's metrics, by its id */
    public static MetricsWorkload start(WorkloadContext context, Map<Integer, String> addresses, List<Topic> topics) {
        Set<String> names = new HashSet<>();
        topics.forEach(topic -> names.add(topic.name()));
        MetricsWorkload workload = new MetricsWorkload(context.recorder(), names);
        addresses.forEach((node, address) -> {
            RateLimiter rateLimiter = new RateLimiter(SCRAPES_PER_SECOND);
            workload.threads.add(context.threads()
                    .start(
                            "W9-" + node,
                            context.recorder().nextProcess(),
                            () -> workload.scrape(node, URI.create("http://" + address + "/metrics"), rateLimiter)));
        });
        return workload;
    }

    private void scrape(int node, URI page, RateLimiter rateLimiter) throws InterruptedException {
        if (!rateLimiter.awaitDue()) {
            return;
        }
        rateLimiter.done(1);
        long startNanos = recorder.nanos();
        try {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(page).timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
            answer.body()
                    .lines()
                    .flatMap(line -> MetricLine.parse(line).stream())
                    .filter(line -> topics.contains(line.partition().topic()))
                    .forEach(line -> recorder.write(nanos -> new Event.MetricRead(
                            nanos, startNanos, node, line.metric(), line.partition(), line.value())));
            recorder.count("scrape", Outcome.OK);
        } catch (IOException silent) {
            recorder.count("scrape", Outcome.INFO);
        }
    }

    @Override
    public String name() {
        return "W9";
    }

    @Override
    public void stop() {
        threads.forEach(ClientThreads.ClientThread::end);
        threads.forEach(ClientThreads.ClientThread::await);
    }

    @Override
    public void close() {
        threads.forEach(ClientThreads.ClientThread::end);
    }
}

package io.flotilla.suite.mirror;

import io.flotilla.client.TopicPartition;
import io.flotilla.cluster.Brokers;
import io.flotilla.mirror.source.Futures;
import io.flotilla.protocol.record.Compression;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;

/** One seed: mirrors topics of every kind under load, while the mirror and the brokers of both sides are killed. */
final class FaultRun {
    private enum Fault {
        KILL_MIRROR,
        SECOND_MIRROR,
        KILL_SOURCE_BROKER,
        KILL_TARGET_BROKER,
        KILL_ONE_OF_EACH
    }

    private final MirrorHarness harness;
    private final long seed;
    private final Random random;
    private final String prefix;
    private final Deque<Process> mirrors = new ArrayDeque<>();

    FaultRun(MirrorHarness harness, long seed) {
        this.harness = harness;
        this.seed = seed;
        this.random = new Random(seed);
        this.prefix = "seed-" + seed + "-";
    }

    /** Injects every kind of fault at least once, even if that takes longer than the load is meant to. */
    void run(Duration duration) throws IOException {
        List<Fault> injected = new ArrayList<>();
        try (SourceLoad load = new SourceLoad(harness.source, prefix, seed)) {
            startMirror();
            long endNanos = System.nanoTime() + duration.toNanos();
            while (System.nanoTime() - endNanos < 0) {
                List<Fault> round = new ArrayList<>(List.of(Fault.values()));
                Collections.shuffle(round, random);
                for (Fault fault : round) {
                    pause(6_000);
                    inject(fault);
                    injected.add(fault);
                }
            }
        }
        long records = 0;
        for (SourceLoad.Kind kind : SourceLoad.Kind.values()) {
            long count = harness.awaitSame(kind.topic(prefix));
            MirrorHarness.require(count > 0, kind + " has no records");
            records += count;
        }
        TopicPartition gzip = new TopicPartition(SourceLoad.Kind.GZIP.topic(prefix), 0);
        long last = harness.target.client().mirrorWriter().tail(gzip).join().gapOffset() - 1;
        Compression codec = harness.target
                .client()
                .mirrorWriter()
                .read(gzip, last)
                .join()
                .get(0)
                .compression();
        MirrorHarness.require(codec == Compression.GZIP, "the copy of " + gzip + " has the codec " + codec);
        harness.run(0, "status --wait 1m");
        harness.run(0, "verify --from kafka-1:9092");
        while (!mirrors.isEmpty()) {
            harness.processes.stop(mirrors.remove());
        }
        deleteTopics();
        MirrorHarness.require(
                harness.target.unexpectedExits().isEmpty(), "brokers have exited: " + harness.target.unexpectedExits());
        System.out.println("seed " + seed + ": " + records + " records are the same after " + injected);
    }

    private void pause(int millisMax) {
        PacedWriter.pause(Duration.ofMillis(random.nextInt(500, millisMax)));
    }

    private void startMirror() throws IOException {
        mirrors.add(harness.startMirror(prefix + ".*"));
    }

    private void inject(Fault fault) throws IOException {
        switch (fault) {
            case KILL_MIRROR -> killAndRestart(List.of(), true);
            case SECOND_MIRROR -> {
                startMirror();
                pause(10_000);
                if (mirrors.size() > 2) {
                    harness.kill(mirrors.remove());
                }
            }
            case KILL_SOURCE_BROKER -> killAndRestart(List.of(harness.source), false);
            case KILL_TARGET_BROKER -> killAndRestart(List.of(harness.target), false);
            case KILL_ONE_OF_EACH -> killAndRestart(List.of(harness.source, harness.target), true);
        }
    }

    private void killAndRestart(List<Brokers> clusters, boolean alsoMirrors) throws IOException {
        int broker = random.nextInt(1, 4);
        clusters.forEach(cluster -> cluster.kill9(broker));
        while (alsoMirrors && !mirrors.isEmpty()) {
            Process mirror = mirrors.remove();
            MirrorHarness.require(mirror.isAlive(), "a mirror has ended by itself; see " + harness.directory);
            harness.kill(mirror);
        }
        pause(8_000);
        if (alsoMirrors) {
            startMirror();
        }
        clusters.forEach(cluster -> cluster.launch(broker));
        clusters.forEach(cluster -> cluster.awaitReady(broker));
    }

    private void deleteTopics() {
        List<String> topics = Stream.of(SourceLoad.Kind.values())
                .map(kind -> kind.topic(prefix))
                .toList();
        topics.forEach(harness.target.client().admin()::deleteTopicNow);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", harness.source.bootstrapServers()))) {
            Futures.await(admin.deleteTopics(topics).all());
        }
    }
}

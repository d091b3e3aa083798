package io.flotilla.suite.security;

import io.flotilla.chaos.port.ClientKind;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.client.ClientSecurity;
import io.flotilla.cluster.SystemCommand;
import io.flotilla.suite.security.ThroughputProbe.Speeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;

/** The parts {@code quota} and {@code speed}: measures throughput under a quota, and with TLS compared to plaintext and to Kafka. */
final class ThroughputChecks {
    private static final int QUOTA_BYTES = 2 << 20;
    private static final double DEVIATION_MAX = 0.1;
    private static final Duration BURST = Duration.ofSeconds(4);
    private static final Duration UNDER_QUOTA = Duration.ofSeconds(18);
    private static final int PARTITIONS = 6;
    private static final int REPETITIONS = 3;
    /** The first run is this many times as long as the others, because AES is slow until C2 has compiled it. */
    private static final int WARM_UP_TURNS = 10;

    private interface Measurement {
        void measure(int run, Duration writing) throws IOException;
    }

    private ThroughputChecks() {}

    static String underQuota(SecuredCluster securedCluster) throws IOException {
        List<Callable<String>> trials = new ArrayList<>();
        for (ClientKind kind : ClientKind.values()) {
            String name = ClientIdentity.nameOf(kind);
            ClientIdentity clientIdentity = new ClientIdentity(securedCluster, kind, securedCluster.user(name));
            securedCluster.runAsAdmin(
                    "quota set --for-user %s --produce-rate %s --consume-rate %s", name, QUOTA_BYTES, QUOTA_BYTES);
            Topic topic = securedCluster.topic(name, 1);
            trials.add(() -> {
                Speeds speeds = ThroughputProbe.measure(clientIdentity, topic, UNDER_QUOTA, BURST);
                return share(name + "_write", speeds.write()) + " " + share(name + "_read", speeds.read());
            });
        }
        return String.join(" ", SecuredCluster.inParallel(trials));
    }

    private static String share(String what, double bytesPerSecond) {
        double share = bytesPerSecond / QUOTA_BYTES;
        System.out.printf(
                Locale.ROOT, "%s: %,.0f bytes a second under a quota of %,d%n", what, bytesPerSecond, QUOTA_BYTES);
        SecuredCluster.require(
                Math.abs(share - 1) <= DEVIATION_MAX, what + " is further from its quota than " + DEVIATION_MAX);
        return String.format(Locale.ROOT, "quota_%s=%.2f", what, share);
    }

    static String compared(SecuredCluster open, SecuredCluster closed, KafkaWithTls kafka, Duration writing)
            throws IOException {
        ClientSecurity login = closed.user("app");
        List<String> figures = new ArrayList<>();
        System.out.println(
                "| Client | Load | Plain text, MB/s | TLS, MB/s | Ratio | Kafka with TLS, MB/s | Ratio to Kafka |");
        System.out.println("|---|---|--:|--:|--:|--:|--:|");
        for (ClientKind kind : ClientKind.values()) {
            List<Speeds> plain = new ArrayList<>();
            List<Speeds> tls = new ArrayList<>();
            List<Speeds> ofKafka = new ArrayList<>();
            interleave(
                    writing,
                    List.of(
                            (run, time) ->
                                    plain.add(once(new ClientIdentity(open, kind, ClientSecurity.NONE), run, time)),
                            (run, time) -> tls.add(once(new ClientIdentity(closed, kind, login), run, time)),
                            (run, time) -> ofKafka.add(kafka.measure(PARTITIONS, time))));
            figures.add(row(
                    kind,
                    "write",
                    sorted(plain, Speeds::write),
                    sorted(tls, Speeds::write),
                    sorted(ofKafka, Speeds::write)));
            figures.add(row(
                    kind,
                    "read",
                    sorted(plain, Speeds::read),
                    sorted(tls, Speeds::read),
                    sorted(ofKafka, Speeds::read)));
        }
        System.out.println("3 brokers and replicas, " + PARTITIONS
                + " partitions, records of 1 KiB in batches of 64 KiB; median (min-max) of " + REPETITIONS
                + " repetitions of " + writing.toSeconds() + " s after a longer one that warms up; "
                + Runtime.getRuntime().availableProcessors() + " cores; brokers' JVM flags: "
                + System.getProperty("flotilla.broker.jvm.flags", "none"));
        return String.join(" ", figures);
    }

    /** Starts each round with a different cluster. */
    private static void interleave(Duration writing, List<Measurement> measurements) throws IOException {
        for (int run = 0; run <= REPETITIONS; run++) {
            Duration time = run == 0 ? writing.multipliedBy(WARM_UP_TURNS) : writing;
            for (int i = 0; i < measurements.size(); i++) {
                SystemCommand.run("sync"); // otherwise the disk would still be writing the previous cluster's data
                measurements.get((run + i) % measurements.size()).measure(run, time);
            }
        }
    }

    private static Speeds once(ClientIdentity clientIdentity, int run, Duration writing) throws IOException {
        Topic topic = clientIdentity
                .securedCluster()
                .topic("app-" + ClientIdentity.nameOf(clientIdentity.kind()) + "-" + run, PARTITIONS);
        Speeds speeds = ThroughputProbe.measure(clientIdentity, topic, writing, Duration.ZERO);
        clientIdentity.securedCluster().runAsAdmin("topic delete %s --yes", topic.name());
        return speeds;
    }

    /** Returns the MB/s of all runs but the first, sorted. */
    private static double[] sorted(List<Speeds> runs, ToDoubleFunction<Speeds> which) {
        return runs.stream()
                .skip(1)
                .mapToDouble(which)
                .map(bytes -> bytes / 1e6)
                .sorted()
                .toArray();
    }

    private static String row(ClientKind kind, String load, double[] plain, double[] tls, double[] kafka) {
        String client = ClientIdentity.nameOf(kind);
        String ratio = ratio(tls, plain);
        System.out.println("| "
                + String.join(" | ", client, load, spread(plain), spread(tls), ratio, spread(kafka), ratio(tls, kafka))
                + " |");
        return "tls_" + client + "_" + load + "=" + ratio;
    }

    private static String ratio(double[] sorted, double[] reference) {
        return String.format(Locale.ROOT, "%.2f", sorted[REPETITIONS / 2] / reference[REPETITIONS / 2]);
    }

    private static String spread(double[] sorted) {
        return String.format(
                Locale.ROOT, "%.0f (%.0f-%.0f)", sorted[REPETITIONS / 2], sorted[0], sorted[REPETITIONS - 1]);
    }
}

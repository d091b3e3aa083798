package io.flotilla.chaos.run;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.port.AdminPort;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.workload.CompactionWorkload;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.WorkloadContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/**
 * The topics under test.
 *
 * @param plain      of W1
 * @param idempotent of W2, which readers follow
 * @param grouped    of W3
 * @param compacted  of W5
 * @param retained of W6, with tiny segments and short retention
 * @param conditional of W11
 */
record Topics(Topic plain, Topic idempotent, Topic grouped, Topic compacted, Topic retained, Topic conditional) {
    private static final int REPLICAS_MAX = 3;
    /** The default retention, set explicitly so that the checker knows it: a clock jump must not remove records. */
    private static final String RETENTION_MILLIS =
            Long.toString(Duration.ofDays(7).toMillis());

    private static final int COMPACTED_PARTITIONS = 2;
    private static final int RETAINED_PARTITIONS = 2;
    private static final int CONDITIONAL_PARTITIONS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

    static Topics of(int partitions, int brokers) {
        int replicas = Math.min(brokers, REPLICAS_MAX);
        int half = Math.max(1, partitions / 2);
        return new Topics(
                new Topic("plain", half, replicas, Map.of()),
                new Topic("idempotent", partitions, replicas, Map.of("retention.ms", RETENTION_MILLIS)),
                new Topic("grouped", half, replicas, Map.of()),
                new Topic("compacted", COMPACTED_PARTITIONS, replicas, CompactionWorkload.TOPIC_SETTINGS),
                new Topic(
                        "retained",
                        RETAINED_PARTITIONS,
                        replicas,
                        Map.of("segment.bytes", "65536", "retention.bytes", "524288")),
                new Topic("conditional", CONDITIONAL_PARTITIONS, replicas, Map.of()));
    }

    /** Returns the topics that the given workloads use. */
    List<Topic> usedBy(Set<String> workloads) {
        List<Topic> used = new ArrayList<>();
        if (workloads.contains("W1")) {
            used.add(plain);
        }
        if (workloads.contains("W2")) {
            used.add(idempotent);
        }
        if (workloads.contains("W3")) {
            used.add(grouped);
        }
        if (workloads.contains("W5")) {
            used.add(compacted);
        }
        if (workloads.contains("W6")) {
            used.add(retained);
        }
        if (workloads.contains("W11")) {
            used.add(conditional);
        }
        return used;
    }

    /**
     * Creates a topic, waits until all its partitions answer, and writes that it is used.
     *
     * @throws IllegalStateException if that takes too long
     */
    static void create(WorkloadContext context, Topic topic) {
        createUnchecked(context, topic);
        context.recorder()
                .write(nanos -> new Event.TopicUsed(
                        nanos, topic.name(), topic.partitions(), topic.replicas(), new TreeMap<>(topic.settings())));
    }

    /** The same for a topic whose records the checker does not see. */
    static void createUnchecked(WorkloadContext context, Topic topic) {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();

        try (ClientPort client = context.connect()) {
            AdminPort admin = client.admin();
            String last = "";
            boolean created = false;
            while (System.nanoTime() - deadlineNanos < 0) {
                if (!created) {
                    CallResult<Boolean> callResult =
                            admin.create(topic.name(), topic.partitions(), topic.replicas(), topic.settings());
                    created = callResult.isOk() || isThere(admin, topic);
                    last = callResult.error();
                } else if (topic.partitionNames().stream()
                        .allMatch(partition -> admin.logEnd(partition).isOk())) {
                    return;
                }
                LockSupport.parkNanos(BETWEEN_ATTEMPTS.toNanos());
            }
            throw new IllegalStateException("topic " + topic.name() + " is not usable within " + TIMEOUT + ": " + last);
        }
    }

    private static boolean isThere(AdminPort admin, Topic topic) {
        CallResult<Optional<Map<String, String>>> callResult = admin.describe(topic.name());
        return callResult.outcome() == Outcome.OK && callResult.get().isPresent();
    }
}

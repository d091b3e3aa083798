package io.flotilla.chaos.workload;

import java.util.Map;

/** W5: producers write values and tombstones to a compacted topic, while a consumer reads it from random offsets. */
public final class CompactionWorkload implements Workload {
    /** Makes brokers look for partitions to compact every second, so that compactions coincide with faults. */
    public static final Map<String, String> BROKER_SETTINGS = Map.of("log.cleaner.backoff.ms", "1000");

    /** Segments close within seconds and are compacted at once. Tombstones are removed after 5 to 10 seconds. */
    public static final Map<String, String> TOPIC_SETTINGS = Map.of(
            "cleanup.policy", "compact",
            "segment.bytes", "65536",
            "segment.ms", "2000",
            "min.cleanable.dirty.ratio", "0.01",
            "min.compaction.lag.ms", "1000",
            "delete.retention.ms", "5000");

    private static final int RUN_MAX = 20;
    private static final int PAYLOAD_BYTES_MAX = 4 << 10;
    private static final int SEEK_EVERY_POLLS = 5;

    private final AppendWorkload producers;
    private final ReadWorkload consumer;

    private CompactionWorkload(AppendWorkload producers, ReadWorkload consumer) {
        this.producers = producers;
        this.consumer = consumer;
    }

    /**
     * Starts the clients.
     *
     * @param topic a topic with {@link #TOPIC_SETTINGS}
     * @param share the share of the run's records per second that the producers send
     */
    public static CompactionWorkload start(WorkloadContext context, Topic topic, double share) {
        SendSettings usual = context.settings().sending(share);
        var settings = new SendSettings(
                usual.recordsPerSecond(), RUN_MAX, usual.keys(), PAYLOAD_BYTES_MAX, usual.inFlightMax(), true);
        return new CompactionWorkload(
                AppendWorkload.named(context, "W5", topic, settings),
                ReadWorkload.seeking(context, "W5-reader", topic.partitionNames(), SEEK_EVERY_POLLS));
    }

    @Override
    public String name() {
        return "W5";
    }

    @Override
    public void stop() {
        producers.stop();
        consumer.stop();
    }

    @Override
    public void close() {
        consumer.close();
        producers.close();
    }
}

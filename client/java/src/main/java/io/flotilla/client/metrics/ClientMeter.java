package io.flotilla.client.metrics;

/** Every meter that {@link MicrometerMetrics} registers. Consumer meters have the tag {@value #GROUP_TAG}. */
public enum ClientMeter {
    RECORDS_SENT(
            "flotilla.client.producer.records.sent", Kind.COUNTER, "records", "Records sent, not counting retries"),
    BYTES_SENT(
            "flotilla.client.producer.bytes.sent",
            Kind.COUNTER,
            "bytes",
            "Compressed bytes of the batches sent, not counting retries"),
    RECORDS_ACKNOWLEDGED(
            "flotilla.client.producer.records.acknowledged", Kind.COUNTER, "records", "Records acknowledged"),
    RECORDS_FAILED(
            "flotilla.client.producer.records.failed",
            Kind.COUNTER,
            "records",
            "Records whose send failed for any reason"),
    BATCHES_RETRIED("flotilla.client.producer.batches.retried", Kind.COUNTER, "batches", "Batches resent"),
    BATCH_SIZE("flotilla.client.producer.batch.size", Kind.SUMMARY, "bytes", "Compressed size of each batch sent"),
    REQUEST_LATENCY(
            "flotilla.client.producer.request.latency",
            Kind.TIMER,
            "seconds",
            "Time from a batch's last attempt to its acknowledgment"),
    BUFFER_USED(
            "flotilla.client.producer.buffer.used",
            Kind.GAUGE,
            "bytes",
            "Bytes of unacknowledged records, across all producers"),
    BUFFER_MAX(
            "flotilla.client.producer.buffer.max",
            Kind.GAUGE,
            "bytes",
            "Limit for the bytes of unacknowledged records, across all producers"),
    BATCHES_IN_FLIGHT(
            "flotilla.client.producer.batches.inflight",
            Kind.GAUGE,
            "batches",
            "Batches sent and not yet acknowledged or failed"),
    BYTES_RECEIVED(
            "flotilla.client.consumer.bytes.received",
            Kind.COUNTER,
            "bytes",
            "Compressed bytes of the batches received"),
    RECORDS_RETURNED("flotilla.client.consumer.records.returned", Kind.COUNTER, "records", "Records returned by polls"),
    LAG(
            "flotilla.client.consumer.lag",
            Kind.GAUGE,
            "records",
            "Committed records not yet returned, across all partitions"),
    LAG_MAX("flotilla.client.consumer.lag.max", Kind.GAUGE, "records", "Largest lag of one partition"),
    POLL_INTERVAL(
            "flotilla.client.consumer.poll.interval",
            Kind.TIMER,
            "seconds",
            "Time between polls, which is the application's processing time"),
    REBALANCES("flotilla.client.consumer.rebalances", Kind.COUNTER, "changes", "Changes of the consumer's assignment"),
    COMMIT_LATENCY(
            "flotilla.client.consumer.commit.latency", Kind.TIMER, "seconds", "Duration of successful offset commits"),
    COMMITS_FAILED("flotilla.client.consumer.commits.failed", Kind.COUNTER, "commits", "Failed offset commits"),
    VALUES_LEFT_OUT(
            "flotilla.client.consumer.values.leftout",
            Kind.COUNTER,
            "values",
            "Split values skipped because parts never arrived");

    /** The tag with the consumer's group; its value is empty for a consumer without a group. */
    public static final String GROUP_TAG = "group";

    private final String meterName;
    private final Kind kind;
    private final String unit;
    private final String meaning;

    /** The Micrometer meter type. */
    public enum Kind {
        COUNTER,
        GAUGE,
        SUMMARY,
        TIMER
    }

    ClientMeter(String meterName, Kind kind, String unit, String meaning) {
        this.meterName = meterName;
        this.kind = kind;
        this.unit = unit;
        this.meaning = meaning;
    }

    /**
     * Returns the registered name. Registries convert it to their own convention, such as
     * {@code flotilla_client_consumer_lag}.
     */
    public String meterName() {
        return meterName;
    }

    public Kind kind() {
        return kind;
    }

    public String unit() {
        return unit;
    }

    public String meaning() {
        return meaning;
    }
}

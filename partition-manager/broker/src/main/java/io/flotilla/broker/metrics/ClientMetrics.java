package io.flotilla.broker.metrics;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.v1.BrokerStatistics;
import io.flotilla.raftlog.partition.AppendResult;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Counts and times client requests.
 *
 * <p>Each method takes tens of nanoseconds, uses uncontended adders and allocates nothing, except that {@link #called} allocates
 * once for each method name.
 *
 * <p>Threading: safe for all threads.
 */
public final class ClientMetrics {
    private final LatencyHistogram appends = new LatencyHistogram();
    private final LongAdder appendedBytes = new LongAdder();
    private final LongAdder appendedRecords = new LongAdder();
    private final LongAdder duplicates = new LongAdder();
    private final Map<ErrorCode, LongAdder> appendErrors = byCode();
    private final LatencyHistogram fetches = new LatencyHistogram();
    private final LongAdder fetchedBytes = new LongAdder();
    private final LongAdder fetchedRecords = new LongAdder();
    private final Map<ErrorCode, LongAdder> errors = byCode();

    /** By the name of the method: as many as the services have. */
    private final Map<String, LatencyHistogram> calls = new ConcurrentHashMap<>();

    private final ListenerUsage listeners = new ListenerUsage();
    private final AppendRejections rejections = new AppendRejections(System::nanoTime);

    ClientMetrics() {}

    public ListenerUsage listeners() {
        return listeners;
    }

    public AppendRejections rejections() {
        return rejections;
    }

    /** Creates all counters up front, so that the first error shows as an increase. */
    private static Map<ErrorCode, LongAdder> byCode() {
        Map<ErrorCode, LongAdder> counters = new EnumMap<>(ErrorCode.class);
        for (ErrorCode code : ErrorCode.values()) {
            counters.put(code, new LongAdder());
        }
        return counters;
    }

    /**
     * Records a completed append.
     *
     * @param beganNanos when the batch arrived, by {@link System#nanoTime}
     * @param bytes as received
     * @param result null if it failed
     * @param failure null if it succeeded
     */
    public void appended(long beganNanos, int bytes, @Nullable AppendResult result, @Nullable Throwable failure) {
        if (result == null) {
            counter(appendErrors, codeOf(failure)).increment();
            return;
        }
        appends.record(System.nanoTime() - beganNanos);
        if (result.duplicate()) {
            duplicates.increment();
        } else {
            appendedBytes.add(bytes);
            appendedRecords.add(result.lastOffset() - result.baseOffset() + 1);
        }
    }

    private static ErrorCode codeOf(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof LogException known ? known.code() : ErrorCode.INTERNAL;
    }

    /**
     * Records were read for a client; nothing is counted if there were none.
     *
     * @param beganNanos when the reading began, by {@link System#nanoTime}
     * @param records    0 or more
     */
    public void fetched(long beganNanos, int bytes, long records) {
        if (bytes > 0) {
            fetches.record(System.nanoTime() - beganNanos);
            fetchedBytes.add(bytes);
            fetchedRecords.add(records);
        }
    }

    /**
     * Records a completed unary call.
     *
     * @param method     one of the services' methods
     * @param beganNanos when it came, by {@link System#nanoTime}
     */
    public void called(String method, long beganNanos) {
        LatencyHistogram latencyHistogram = calls.get(method);
        if (latencyHistogram == null) {
            latencyHistogram = calls.computeIfAbsent(method, first -> new LatencyHistogram());
        }
        latencyHistogram.record(System.nanoTime() - beganNanos);
    }

    /** Counts an error response. */
    public void refused(ErrorCode code) {
        counter(errors, code).increment();
    }

    private static LongAdder counter(Map<ErrorCode, LongAdder> counters, ErrorCode code) {
        return Objects.requireNonNull(counters.get(code)); // there is one for each
    }

    /** Adds the traffic and the append latency. */
    public void addTo(BrokerStatistics.Builder statistics) {
        statistics
                .setAppendedBytes(appendedBytes.sum())
                .setAppendedRecords(appendedRecords.sum())
                .setFetchedBytes(fetchedBytes.sum());
        double[] bounds = LatencyHistogram.boundsSeconds();
        long[] counts = appends.counts();
        for (int bucket = 0; bucket < counts.length; bucket++) {
            statistics.addAppendLatencyBuilder().setBoundSeconds(bounds[bucket]).setCount(counts[bucket]);
        }
    }

    void collect(Samples samples) {
        samples.add(Metric.APPEND_DURATION, appends);
        samples.add(Metric.APPEND_BYTES, appendedBytes.sum());
        samples.add(Metric.APPEND_RECORDS, appendedRecords.sum());
        samples.add(Metric.APPEND_DUPLICATES, duplicates.sum());
        appendErrors.forEach((code, count) -> samples.add(Metric.APPEND_ERRORS, count.sum(), code.name()));
        samples.add(Metric.FETCH_DURATION, fetches);
        samples.add(Metric.FETCH_BYTES, fetchedBytes.sum());
        samples.add(Metric.FETCH_RECORDS, fetchedRecords.sum());
        calls.forEach((method, latencyHistogram) -> samples.add(Metric.CALL_DURATION, latencyHistogram, method));
        errors.forEach((code, count) -> samples.add(Metric.ERRORS, count.sum(), code.name()));
    }
}

package io.flotilla.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The traffic and health of a broker, as it reports them. Counters start at 0 with its process.
 *
 * @param appendLatency the times from the arrival of a batch until it can be acknowledged, shortest first
 * @param diskReserveBytes with less free space than this, the broker refuses appends
 * @param problems why its readiness check fails; at most 100
 * @param metadataLeaderBrokerId empty if this broker knows no leader of the metadata
 * @param certificateExpiresAt the earliest expiry of the broker and CA certificates in use; empty without TLS
 * @param certificateFilesInvalid whether its certificate files have changed and are invalid, so that a restart would fail
 */
public record BrokerStatistics(
        long appendedBytes,
        long appendedRecords,
        long fetchedBytes,
        List<LatencyBucket> appendLatency,
        long diskFreeBytes,
        long diskTotalBytes,
        long diskReserveBytes,
        List<String> problems,
        OptionalInt metadataLeaderBrokerId,
        Optional<Instant> certificateExpiresAt,
        boolean certificateFilesInvalid) {
    /**
     * One bucket of a histogram.
     *
     * @param boundSeconds infinite in the last bucket
     * @param count the values that are above the previous bound and at most this one
     */
    public record LatencyBucket(double boundSeconds, long count) {}

    public BrokerStatistics {
        appendLatency = List.copyOf(appendLatency);
        problems = List.copyOf(problems);
    }
}

package io.flotilla.protocol.record;

import java.util.Optional;

/**
 * What a topic requires of a client's batch, and the form in which it stores the batch.
 *
 * @param bytesMax the size of the largest batch, in bytes
 * @param compacted whether every record needs a key
 * @param asKafka whether to decide as Kafka's broker does. Irregularities that it tolerates are corrected instead of
 *     rejected, and a batch is rejected if it exceeds {@code bytesMax} in the topic's encoding instead of being stored as it is
 * @param encoding empty to keep the producer's codec
 * @param transactional whether the batch may be part of a transaction
 */
public record BatchRules(
        int bytesMax,
        boolean compacted,
        boolean asKafka,
        Timestamps timestamps,
        Optional<Encoding> encoding,
        boolean transactional) {
    /** Creates the rules for a producer without a transactional id. */
    public BatchRules(
            int bytesMax, boolean compacted, boolean asKafka, Timestamps timestamps, Optional<Encoding> encoding) {
        this(bytesMax, compacted, asKafka, timestamps, encoding, false);
    }

    /** Returns the rules of a topic that has no settings for timestamps and compression. */
    public static BatchRules strict(int bytesMax, boolean compacted) {
        return new BatchRules(bytesMax, compacted, false, Timestamps.ANY, Optional.empty());
    }

    /**
     * The timestamps that a producer may give its records. A record without one is always accepted.
     *
     * @param min the earliest, in milliseconds since the epoch
     * @param max the latest
     * @param replaced whether the broker replaces them with the log append time
     */
    public record Timestamps(long min, long max, boolean replaced) {
        public static final Timestamps ANY = new Timestamps(Long.MIN_VALUE, Long.MAX_VALUE, false);
        public static final Timestamps LOG_APPEND_TIME = new Timestamps(Long.MIN_VALUE, Long.MAX_VALUE, true);
    }

    /**
     * The codec in which batches are stored. A batch that has it already is not compressed again.
     *
     * @param level -1 or 1 to 9 for gzip; 1 to 17 for lz4, where 9 means the fast compressor, as in Kafka; up to 22 for zstd
     */
    public record Encoding(Compression codec, int level) {}
}

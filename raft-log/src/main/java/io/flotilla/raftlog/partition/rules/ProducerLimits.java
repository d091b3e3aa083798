package io.flotilla.raftlog.partition.rules;

/**
 * How many producers a partition retains, and for how long.
 *
 * @param countKept this many are retained however long they are idle
 * @param countMax the hard limit; further producers must wait
 * @param keptMillis a producer is retained at least this long after its last batch, measured by {@link PartitionAge},
 *     or by the entries' times if the table is full
 */
record ProducerLimits(int countKept, int countMax, long keptMillis) {
    /**
     * Fixed, because replicas with different limits would decide differently. A producer takes 200 to 450 bytes of
     * memory and 48 to 200 bytes of a checkpoint, which has at most 13.2 MB.
     */
    static final ProducerLimits FIXED = new ProducerLimits(4_096, 65_536, 60 * 60 * 1_000);
}

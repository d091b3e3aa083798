package io.flotilla.client.metrics;

/** The gauges of a consumer, which may be read at any time. */
public interface ConsumerState {
    /** Returns the known lag in records, summed over all its partitions. */
    long lagRecords();

    /** Returns the largest lag of one partition, in records. */
    long lagRecordsMax();
}

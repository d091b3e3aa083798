package io.flotilla.raftlog.partition;

import io.flotilla.raftlog.archive.ArchivedLog;
import io.flotilla.raftlog.archive.ArchivedRange;
import io.flotilla.raftlog.index.AbortedTransaction;
import io.flotilla.raftlog.segment.BatchSlice;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reads remote records. No method waits for the object store, and every failure of the store is a retriable {@code Refused}.
 *
 * <p>Threading: thread-safe.
 */
public interface ArchiveReader {
    /** Whole batches, and the aborted transactions that have records among them. */
    record Batches(BatchSlice slice, List<AbortedTransaction> aborted) {}

    /**
     * Reads from the batch that holds an offset on, if that is in memory, and otherwise starts loading it.
     *
     * @param maxBytes soft limit; the first batch comes even if larger
     * @param retry called when a read that found nothing or failed should be repeated; equal ones are called once
     */
    Optional<Batches> read(ArchivedLog log, long offset, int maxBytes, Runnable retry);

    /** Finds the first remote record whose timestamp is the given one or later. */
    CompletableFuture<Optional<TimestampedOffset>> firstAtOrAfter(ArchivedLog log, long timestampMillis);

    /** Finds the remote record with the largest timestamp, the first one if several have it. */
    CompletableFuture<Optional<TimestampedOffset>> latestByTime(ArchivedLog log);

    /** Returns the ranges in a page if it is in memory, and otherwise starts loading it. Never fails. */
    Optional<List<ArchivedRange>> rangesIn(ArchivedRange page);
}

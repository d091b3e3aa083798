/**
 * The broker's index from offsets, timestamps and keys to locations in the partitions' logs. All of it can be rebuilt
 * from the segments. {@link io.flotilla.raftlog.index.IndexStore} is the interface; only its implementation knows
 * RocksDB.
 *
 * <p>{@link io.flotilla.raftlog.index.RebuildingIndexStore} deletes the index and opens an empty one after any failure
 * other than a full disk. Reads then scan the segment until the background flusher has added the replica's entries
 * again. After five rebuilds within five minutes, the replicas that use the index stop instead
 * ({@link io.flotilla.raftlog.index.FailedIndex}). After a full disk {@link io.flotilla.raftlog.index.RocksIndexStore}
 * reopens the same files once the disk accepts a file; the index is rebuilt only if that fails.
 */
@NullMarked
package io.flotilla.raftlog.index;

import org.jspecify.annotations.NullMarked;

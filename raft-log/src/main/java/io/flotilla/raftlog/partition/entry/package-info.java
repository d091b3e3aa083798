/**
 * This package knows what stands in a partition's Raft log, and its bytes. Each kind of {@link
 * io.flotilla.raftlog.partition.entry.PartitionEntry} describes its body, {@code EntryHeader} what they share, and {@link
 * io.flotilla.raftlog.partition.entry.EntryFormat} is the one door to both. Later releases read all of it.
 *
 * <p>Nothing here knows a replica: what an entry does is decided in {@code raftlog.partition}.
 */
@NullMarked
package io.flotilla.raftlog.partition.entry;

import org.jspecify.annotations.NullMarked;

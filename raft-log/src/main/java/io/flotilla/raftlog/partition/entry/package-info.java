/**
 * The entries of a partition's Raft log and their encoding. Each kind of
 * {@link io.flotilla.raftlog.partition.entry.PartitionEntry} documents its body, {@code EntryHeader} documents the
 * common header, and {@link io.flotilla.raftlog.partition.entry.EntryFormat} encodes and decodes both. Later releases
 * must read all of it.
 *
 * <p>Nothing here knows a replica: {@code raftlog.partition.state} applies the entries.
 */
@NullMarked
package io.flotilla.raftlog.partition.entry;

import org.jspecify.annotations.NullMarked;

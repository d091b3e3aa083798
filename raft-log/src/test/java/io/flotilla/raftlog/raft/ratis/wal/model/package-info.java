/**
 * An executable model of the storage protocol in ADR 0032, with an explicit-state model checker. It shares no code
 * with the broker.
 *
 * <p>{@code Requests}, {@code Writer} and {@code Checkpointer} list what a running broker can do next, and
 * {@code Recovery} what it does at startup. Their operations are sequences of {@code Step}s, each of which writes one
 * block, syncs one file, or changes the memory. {@code ModelChecker} explores all their interleavings within a
 * {@code Scope}. After every step it also kills the process, and cuts the power with every subset of the unsynced
 * writes. {@code Invariants} has what must hold. Each {@code Bug} breaks one rule of the protocol, to show that the
 * rule is needed and that the checker notices.
 *
 * <p>An entry is identified by its index and term, and occupies one block of its segment and one of the write-ahead
 * log. A block is written atomically. The model has no damage, I/O errors, segment rolls, duplicates or snapshots
 * from peers; {@code WalSimulation} runs the real code with rolls and duplicates.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.wal.model;

import org.jspecify.annotations.NullMarked;

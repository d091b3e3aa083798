/**
 * What a partition's Raft log says about its copies in the object store. {@link io.flotilla.raftlog.archive.ArchivedLog} is part of
 * the replicated state, and lists {@link io.flotilla.raftlog.archive.ArchivedRange}s. Everything here is pure and immutable.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.raftlog.archive;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

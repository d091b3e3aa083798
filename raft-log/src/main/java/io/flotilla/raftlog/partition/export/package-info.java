/**
 * Reads the records of a replica whose broker is not running, without changing a file.
 * {@link io.flotilla.raftlog.partition.export.ReplicaReader} is the entry point.
 */
@NullMarked
package io.flotilla.raftlog.partition.export;

import org.jspecify.annotations.NullMarked;

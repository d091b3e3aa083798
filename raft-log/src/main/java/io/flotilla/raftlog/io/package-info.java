/**
 * Durable file I/O for all storage code of the broker. {@link io.flotilla.raftlog.io.DiskFile} performs every fsync,
 * treats a failed one as final, and is immune to interrupts. {@link io.flotilla.raftlog.io.DurableFiles} builds atomic
 * file replacement and durable directory changes on it. {@link io.flotilla.raftlog.io.DiskFullErrors} distinguishes a
 * full disk from a failing one.
 *
 * <p>The package depends on no other package of the project.
 */
@NullMarked
package io.flotilla.raftlog.io;

import org.jspecify.annotations.NullMarked;

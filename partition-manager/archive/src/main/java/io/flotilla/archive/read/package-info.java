/**
 * Reads remote records for consumers. A read never waits for the store: {@link io.flotilla.archive.read.CachedArchiveReader} returns
 * what {@code ObjectCache} has, and otherwise starts a load that outlives the fetch and then notifies the partition's listeners.
 */
@NullMarked
package io.flotilla.archive.read;

import org.jspecify.annotations.NullMarked;

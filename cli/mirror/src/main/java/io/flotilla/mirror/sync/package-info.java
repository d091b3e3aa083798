/**
 * Copies everything but records: topics with their partitions and settings ({@link io.flotilla.mirror.sync.TopicSync}), committed
 * offsets ({@link io.flotilla.mirror.sync.GroupSync}) and ACLs ({@link io.flotilla.mirror.sync.AclSync}). Each has a method that
 * blocks for one round and returns what it could not copy. {@link io.flotilla.mirror.sync.Mirror} repeats them beside the copier.
 */
@NullMarked
package io.flotilla.mirror.sync;

import org.jspecify.annotations.NullMarked;

/**
 * Restores. {@code MetadataReplay} proposes a point's topics, groups, users and settings; every step is idempotent, so a restore
 * that was interrupted is repeated. On each broker {@link io.flotilla.archive.restore.Restorer} then downloads the partitions that
 * start there. Each becomes the only replica of a new incarnation, as after a recovery (ADR 0012), and the other replicas fetch its
 * files. A topic accepts appends once all its replicas exist.
 */
@NullMarked
package io.flotilla.archive.restore;

import org.jspecify.annotations.NullMarked;

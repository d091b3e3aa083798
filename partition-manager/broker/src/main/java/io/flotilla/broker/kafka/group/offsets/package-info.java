/** OffsetCommit and OffsetFetch, for members of both group protocols and for consumers that assign partitions manually. */
@NullMarked
package io.flotilla.broker.kafka.group.offsets;

import org.jspecify.annotations.NullMarked;

/**
 * What a broker knows about the mirrors that write to its cluster. {@link io.flotilla.broker.mirror.MirrorReports} keeps their
 * reports in memory, for clients and for the metrics.
 * {@code MirrorAppender} in {@code broker.produce} writes their records.
 */
@NullMarked
package io.flotilla.broker.mirror;

import org.jspecify.annotations.NullMarked;

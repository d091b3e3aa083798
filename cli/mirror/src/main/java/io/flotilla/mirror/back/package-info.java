/**
 * The way back: copies the records that a topic has got since its promotion to the end of its former source. Kafka's producer cannot
 * skip offsets, so the offsets stay the same only up to the first gap. {@link io.flotilla.mirror.back.Bookmark} says how they relate.
 */
@NullMarked
package io.flotilla.mirror.back;

import org.jspecify.annotations.NullMarked;

/**
 * Values that are larger than a batch, stored as a series of records. Internal, but other programs read the format of
 * {@link io.flotilla.client.parts.PartHeader}.
 *
 * <p>{@link io.flotilla.client.parts.ValueSplitter} creates the parts. {@link io.flotilla.client.parts.PartAssembler}
 * reassembles them in bounded memory, even if parts of several values are interleaved or some never arrive. Both are
 * pure.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.client.parts;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

/**
 * Turns keys, values and headers into text. {@link io.flotilla.console.decode.Decoders} chooses the format. The bytes are untrusted,
 * so nesting, lengths and the output are bounded, and what cannot be decoded is shown as hexadecimal with the reason.
 */
@NullMarked
package io.flotilla.console.decode;

import org.jspecify.annotations.NullMarked;

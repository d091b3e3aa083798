/**
 * How {@code produce} reads its input. {@link io.flotilla.cli.input.RecordReader} returns one record at a time:
 * {@code InputLines} splits the input into lines and handles Windows text, and {@link io.flotilla.cli.input.RecordLine}
 * splits a line into key and value. A line is kept byte for byte unless the start of the input identifies another
 * encoding or line ending. Conversions, and suspicious input that is kept, are reported to
 * {@link io.flotilla.cli.input.InputNotes}.
 */
@NullMarked
package io.flotilla.cli.input;

import org.jspecify.annotations.NullMarked;

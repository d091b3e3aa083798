/**
 * {@code flotilla produce}. {@link io.flotilla.cli.produce.Produce} reads records through the {@code input} package,
 * {@code RecordSender} sends them and collects their acknowledgements in order, and {@code AcknowledgementPrinter}
 * prints those. With {@code --expect-end-offset}, {@code BatchInput} reads all records first, and they are appended in one call.
 */
@NullMarked
package io.flotilla.cli.produce;

import org.jspecify.annotations.NullMarked;

/**
 * {@code flotilla produce}. {@link io.flotilla.cli.produce.Produce} reads records through the {@code input} package,
 * {@code RecordSender} sends them and collects their acknowledgements in order, and {@code AcknowledgementPrinter}
 * prints those.
 */
@NullMarked
package io.flotilla.cli.produce;

import org.jspecify.annotations.NullMarked;

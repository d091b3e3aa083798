/**
 * How commands print their results. {@link io.flotilla.cli.output.Printer} prints objects as a table, as JSON or as
 * names, as their {@link io.flotilla.cli.output.View} describes. {@link io.flotilla.cli.output.RecordPattern} prints
 * records in the user's format. Only data goes to stdout.
 */
@NullMarked
package io.flotilla.cli.output;

import org.jspecify.annotations.NullMarked;

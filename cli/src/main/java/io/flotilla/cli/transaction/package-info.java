/** The {@code flotilla transaction} commands. */
@NullMarked
package io.flotilla.cli.transaction;

import org.jspecify.annotations.NullMarked;

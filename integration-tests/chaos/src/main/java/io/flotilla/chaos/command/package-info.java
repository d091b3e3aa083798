/**
 * The command {@code flotilla chaos} and its subcommands. The {@code cli} module does not depend on this one; it finds
 * {@link io.flotilla.chaos.command.ChaosCommandProvider} on the class path.
 */
@NullMarked
package io.flotilla.chaos.command;

import org.jspecify.annotations.NullMarked;

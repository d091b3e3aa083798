/**
 * The client commands of {@code flotilla}, which use only the public client API. This package holds what the commands
 * of all modules share: {@link io.flotilla.cli.CommandProvider}, {@link io.flotilla.cli.Terminal} and
 * {@link io.flotilla.cli.CommandStyle}.
 *
 * <p>Each noun of the command line has a package ({@code topic}, {@code group}, {@code broker}, {@code acl} and so on)
 * with one class per subcommand, and {@code tree} assembles them. A command's fields are its options. The nouns build
 * on {@code command} (base class and confirmation), {@code connection}, {@code argument}, {@code input}, {@code output}
 * and {@code failure}, none of which depends on a noun.
 */
@NullMarked
package io.flotilla.cli;

import org.jspecify.annotations.NullMarked;

/**
 * Building blocks of commands. {@link io.flotilla.cli.command.ClusterCommand} is the base class: it validates the
 * arguments, connects, runs the command and explains failures. Destructive commands first use
 * {@link io.flotilla.cli.command.Confirmation}. Commands that wait use {@link io.flotilla.cli.command.ProgressPoller},
 * and commands that stream records stop through a {@link io.flotilla.cli.command.ShutdownHook}.
 */
@NullMarked
package io.flotilla.cli.command;

import org.jspecify.annotations.NullMarked;

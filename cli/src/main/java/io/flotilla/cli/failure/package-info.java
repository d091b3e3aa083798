/**
 * How a command reports a failure. {@link io.flotilla.cli.failure.ExitCode} is for scripts, and
 * {@link io.flotilla.cli.failure.Failure} is the message for users: what failed, why, and what to try.
 * {@link io.flotilla.cli.failure.FailureReporter} prints the message and returns the exit code.
 */
@NullMarked
package io.flotilla.cli.failure;

import org.jspecify.annotations.NullMarked;

/**
 * What the suites of {@code integration-tests/run} and the benchmarks of {@code flotilla bench} share. A
 * {@link io.flotilla.runner.Suite} declares its options and returns a {@link io.flotilla.runner.Verdict}, from which the
 * last line of output and the exit code follow.
 */
@NullMarked
package io.flotilla.runner;

import org.jspecify.annotations.NullMarked;

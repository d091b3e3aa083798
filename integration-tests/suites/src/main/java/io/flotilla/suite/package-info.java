/**
 * The suites of {@code integration-tests/run}, which are not shipped. To add one, extend {@link io.flotilla.runner.Suite}
 * and list the class in {@link io.flotilla.suite.Suites}. Unless it is a benchmark, give it a step in {@code .ci/steps}.
 */
@NullMarked
package io.flotilla.suite;

import org.jspecify.annotations.NullMarked;

/**
 * The suites of {@code integration-tests/run} that break clusters share this frame. A suite writes an {@link
 * io.flotilla.chaos.suite.Ordeal}; {@link io.flotilla.chaos.suite.Ordeals} starts its cluster, has the harness record it, and
 * has the judge read the history. Each sub-package holds what is one suite's own.
 */
@NullMarked
package io.flotilla.chaos.suite;

import org.jspecify.annotations.NullMarked;

/**
 * The framework of the suites that inject faults into clusters. A suite implements a
 * {@link io.flotilla.suite.scenario.SuiteScenario}. {@link io.flotilla.suite.scenario.ScenarioRunner} starts its
 * cluster, records a history with the chaos harness, and runs the checker on it. The packages next to this one each
 * contain one suite of {@code integration-tests/run}; none of them is shipped.
 */
@NullMarked
package io.flotilla.suite.scenario;

import org.jspecify.annotations.NullMarked;

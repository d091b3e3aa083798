/**
 * Clusters that change while clients write: brokers come and go, disks are wiped, replicas move, the metadata loses its
 * leader or its quorum. {@link io.flotilla.chaos.suite.membership.MembershipSuite} is {@code integration-tests/run membership}; each
 * {@link io.flotilla.chaos.suite.membership.Scenario} is one story with real broker processes, and {@link
 * io.flotilla.chaos.suite.membership.ScenarioRun} makes an ordeal of it.
 */
@NullMarked
package io.flotilla.chaos.suite.membership;

import org.jspecify.annotations.NullMarked;

/**
 * The suite {@code membership} changes a cluster while clients write: brokers join and leave, disks are wiped, replicas
 * move, and the metadata loses its leader or its quorum. Each {@code MembershipChange} is one such change on real
 * broker processes, and {@code MembershipScenario} runs and checks it.
 */
@NullMarked
package io.flotilla.suite.membership;

import org.jspecify.annotations.NullMarked;

/**
 * The client interfaces that workloads use. Implementing them puts another protocol under test.
 * {@link io.flotilla.chaos.port.ClientPort} is one client of the cluster, and creates all the others.
 *
 * <p>No call throws because of a fault in the cluster; a {@link io.flotilla.chaos.port.CallResult} has the outcome. An
 * implementation returns {@code FAIL} only if the operation definitely did not happen.
 */
@NullMarked
package io.flotilla.chaos.port;

import org.jspecify.annotations.NullMarked;

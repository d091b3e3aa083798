/**
 * The scenarios of the differential suite. {@code Scenario} lists them, and the classes named {@code …Scenarios}
 * implement them. {@code Topics}, {@code Groups}, {@code ClassicMember} and {@code ConsumerMember} perform the steps
 * that several scenarios share.
 *
 * <p>A scenario must record the same requests on every cluster, whatever the responses are. Scenarios run concurrently,
 * so each one uses its own topics and groups, and waits for a condition wherever a broker acts asynchronously.
 */
@NullMarked
package io.flotilla.suite.differential.scenario;

import org.jspecify.annotations.NullMarked;

/**
 * The chaos harness and its checker, modeled on Jepsen. A run starts a cluster on a
 * {@linkplain io.flotilla.chaos.backend backend} and puts {@linkplain io.flotilla.chaos.workload workloads} on it. It
 * injects the {@linkplain io.flotilla.chaos.fault faults} of a seeded {@linkplain io.flotilla.chaos.plan plan}, and
 * records every operation in a {@linkplain io.flotilla.chaos.history history}. The {@linkplain io.flotilla.chaos.check
 * checker} reads nothing but the history, so anybody can check it again. The {@linkplain io.flotilla.chaos.report
 * report} visualizes it.
 *
 * <pre>{@code
 * flotilla chaos (cli finds ChaosCommandProvider on the class path)
 *     command -> ChaosRun -+- plan      PlanGenerator (a pure function of the seed), Scenario, FaultModel
 *                          +- backend   LocalBackend (on loopback with LinkProxies, on own disks, in namespaces), RemoteBackend
 *                          +- fault     each kind: arm, verify, disarm; Journal, Cleanup; the preloaded shim (C)
 *                          +- workload  over a small client port -> port.grpc -> Java SDK, or port.kafka -> Kafka's clients
 *                          +- run       observers of leaders, logs, processes; last reads of leaders and replicas
 *                                 | Events
 *                                 v
 *                          history (JSON lines) -> Checker: one pass over lines, one over each partition -> CheckReport -> report
 * selftest -> inject: rules that a Java agent (Byteman) puts into the brokers of a trial
 * }</pre>
 *
 * <p>{@code ChaosArchitectureTest} enforces that the checker depends on nothing but the history.
 * {@code deploy/docs/chaos/README.md} lists the workloads (W), faults (N) and checks (C).
 */
@NullMarked
package io.flotilla.chaos;

import org.jspecify.annotations.NullMarked;

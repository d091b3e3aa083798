/**
 * A broker's metrics. This is the only package that uses Micrometer and Prometheus.
 *
 * <p>{@link io.flotilla.broker.metrics.Metric} is the catalog: every metric is one of its constants, or a JVM metric in
 * {@link io.flotilla.broker.metrics.RuntimeMetrics}. {@code deploy/docs/metrics.md} is generated from them.
 *
 * <p>Frequent events are counted where they happen, by {@link io.flotilla.broker.metrics.ClientMetrics} and
 * {@code RaftMetrics}. They use plain adders and not Micrometer's timers, so that an event costs tens of nanoseconds and no
 * allocation. Gauges are collected at each scrape. Both are added to {@link io.flotilla.broker.metrics.Samples}; Micrometer
 * provides the JVM metrics and the text format.
 *
 * <pre>{@code
 * ClientMetrics < BatchAppender, FetchService, CallTimingInterceptor, ErrorResponses      events
 * RaftMetrics   < RaftObserver: leaderships, refusals, log flushes
 *   v
 * BrokerMetrics < Samples < ClusterMetricsCollector, ReplicaMetricsCollector, listeners   gauges, at each scrape
 *   v                       ^ PartitionHost.statistics < ReplicatedGroup.progress
 * HttpListener: /metrics    |
 *   /healthz, /readyz < BrokerHealth < ReplicaHealth: the pure rules
 * }</pre>
 *
 * <p>{@code Observability} wires these together early, so that a broker that is waiting or cannot start reports that. A test
 * checks that the catalog matches a scrape. {@code raftlog} has two seams for metrics: {@code RaftObserver} for events and
 * {@code GroupProgress} for state.
 */
@NullMarked
package io.flotilla.broker.metrics;

import org.jspecify.annotations.NullMarked;

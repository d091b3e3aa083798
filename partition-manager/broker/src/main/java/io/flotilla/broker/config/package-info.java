/**
 * The broker's settings. {@link io.flotilla.broker.config.BrokerKeys} defines them,
 * {@link io.flotilla.broker.config.ConfigSources} merges values from flags, environment and file (in that order of precedence),
 * and {@link io.flotilla.broker.config.BrokerConfig} is the validated result.
 *
 * <p>{@code ConfigFile} reads the file's lines, {@link io.flotilla.protocol.text.SettingValue} strips quotation marks from values
 * of any source, and {@code PathValue} expands paths. {@code KafkaSettings}, {@code KafkaAddresses} and {@code KafkaSeeds}
 * convert a Kafka configuration, from a file or from {@code KafkaVariables}.
 * Each {@link io.flotilla.broker.config.ConfigProblem} is collected, and all are reported together.
 * Everything that the package returns is immutable, and it uses no other package of the broker.
 */
@NullMarked
package io.flotilla.broker.config;

import org.jspecify.annotations.NullMarked;

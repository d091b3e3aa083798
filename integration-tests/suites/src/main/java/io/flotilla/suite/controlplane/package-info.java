/**
 * The suite {@code control-plane} creates and deletes topics while brokers restart ({@code ControlPlaneScenario}). The
 * chaos checker verifies that the calls on shared names are linearizable (C17). The suite's own {@code MetadataChecker}
 * requires each broker's metadata image to equal a replay of the committed log ({@code RaftLogArchiver},
 * {@code CommittedLog}, {@code MetadataReplay}), and to contain exactly the topics that clients were told about
 * ({@code TopicNameModel}).
 */
@NullMarked
package io.flotilla.suite.controlplane;

import org.jspecify.annotations.NullMarked;

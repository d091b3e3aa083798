/**
 * The suite {@code control-plane} makes and deletes topics while brokers restart ({@code ControlPlaneRun}). The harness's
 * judge asks whether the answers about shared names have an order (C17). The suite's own {@code Oracle} demands that every
 * broker's image of the metadata is what the committed log leads to by the pure rules ({@code KeptLogs}, {@code CommittedLog},
 * {@code Replay}), and that it holds the very topics that clients were told of ({@code OwnedName}).
 */
@NullMarked
package io.flotilla.chaos.suite.controlplane;

import org.jspecify.annotations.NullMarked;

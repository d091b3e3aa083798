/**
 * The suite {@code upgrade} starts a cluster with an earlier release, and upgrades it broker by broker under load.
 * {@code integration-tests/run} builds that release from its commit.
 */
@NullMarked
package io.flotilla.suite.upgrade;

import org.jspecify.annotations.NullMarked;

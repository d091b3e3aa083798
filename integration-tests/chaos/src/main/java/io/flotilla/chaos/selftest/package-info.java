/**
 * Tests the harness itself. {@link io.flotilla.chaos.selftest.Selftest} injects every
 * {@link io.flotilla.chaos.inject.InjectedBug} into real clusters and runs a scenario that must expose it, with many
 * seeds. Clusters without a bug run the same scenarios and must raise no alarm.
 */
@NullMarked
package io.flotilla.chaos.selftest;

import org.jspecify.annotations.NullMarked;

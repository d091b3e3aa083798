/**
 * The fault interface, and what all faults share. A {@link io.flotilla.chaos.fault.Fault} arms itself, verifies that it
 * took effect, and disarms itself. What it creates meanwhile is recorded in a journal, so that a killed run can be
 * cleaned up. The subpackages and {@code net} implement the faults, and each backend registers those that it supports.
 */
@NullMarked
package io.flotilla.chaos.fault;

import org.jspecify.annotations.NullMarked;

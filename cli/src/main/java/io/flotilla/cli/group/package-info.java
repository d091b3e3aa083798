/**
 * {@code flotilla group}: lists, describes and deletes consumer groups, and resets their offsets. {@code SeekPlan}
 * computes the new offsets, and {@code GroupWarnings} points out pending rebalances and other problems.
 */
@NullMarked
package io.flotilla.cli.group;

import org.jspecify.annotations.NullMarked;

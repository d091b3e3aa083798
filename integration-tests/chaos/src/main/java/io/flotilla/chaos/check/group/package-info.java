/**
 * The checks of consumer groups: ownership, zombie commits, redelivery, and stale reads of committed offsets.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.chaos.check.group;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

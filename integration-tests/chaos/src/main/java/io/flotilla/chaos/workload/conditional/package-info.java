/** W11, in which writers race with conditional appends. {@link io.flotilla.chaos.workload.conditional.ConditionalWorkload} starts them. */
@NullMarked
package io.flotilla.chaos.workload.conditional;

import org.jspecify.annotations.NullMarked;

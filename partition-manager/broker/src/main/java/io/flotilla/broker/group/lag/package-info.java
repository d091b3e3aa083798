/** What a measurement of lag finds: a group's lag in each partition, and for how long the group has not advanced. Pure. */
@NullMarked
package io.flotilla.broker.group.lag;

import org.jspecify.annotations.NullMarked;

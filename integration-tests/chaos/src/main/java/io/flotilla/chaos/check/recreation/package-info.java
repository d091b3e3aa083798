/**
 * Checks the topic that W10 deletes and creates again. Its offsets start over in each incarnation, so the checks of
 * {@code log} do not apply. {@link io.flotilla.chaos.check.recreation.RecreationCheck} takes all events of that topic.
 * {@code Incarnation} compares one incarnation's records with what clients sent and polled, and {@code Recoveries}
 * checks that the clients continue. Violations are reported under the ids that they have for other topics.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.chaos.check.recreation;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

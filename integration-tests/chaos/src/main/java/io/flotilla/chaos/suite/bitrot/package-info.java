/**
 * The suite {@code bit-rot} damages the files of one of three brokers at rest, round after round ({@code BitRotRun}). The
 * harness's judge says whether anything wrong was served. The suite's own demand is that the broker notices and heals:
 * {@code Healing} watches it, and gives each damage its {@code Fate}.
 */
@NullMarked
package io.flotilla.chaos.suite.bitrot;

import org.jspecify.annotations.NullMarked;

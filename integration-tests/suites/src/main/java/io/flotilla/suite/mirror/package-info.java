/**
 * The suite {@code mirror}: {@code flotilla mirror} as a process, between real clusters. The results are read with Kafka's own consumer,
 * and not with the mirror's comparison.
 */
@NullMarked
package io.flotilla.suite.mirror;

import org.jspecify.annotations.NullMarked;

/** Mirrors between two embedded clusters. The suite {@code mirror} has those from Kafka. */
@NullMarked
package io.flotilla.mirroring;

import org.jspecify.annotations.NullMarked;

/**
 * Picocli converters for the values that several nouns accept: durations, log positions, partition numbers and user
 * names. They need no cluster.
 */
@NullMarked
package io.flotilla.cli.argument;

import org.jspecify.annotations.NullMarked;

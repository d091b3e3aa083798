/**
 * Reads records with a plain consumer that commits nothing. One request of a search is a {@code RecordSearch}, which reads within a
 * {@code SearchBudget} and returns the {@code UnreadRange}s with which the next request continues.
 */
@NullMarked
package io.flotilla.console.records;

import org.jspecify.annotations.NullMarked;

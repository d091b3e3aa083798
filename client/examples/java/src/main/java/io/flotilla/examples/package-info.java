/**
 * Example programs. {@link io.flotilla.examples.WordCount} counts words in one-minute windows,
 * {@link io.flotilla.examples.ChangeFeed} keeps a PostgreSQL table in sync with a topic of changes, and
 * {@link io.flotilla.examples.Accounts} stores bank accounts as events with conditional appends. The documentation
 * of each describes how it recovers after a restart.
 */
@NullMarked
package io.flotilla.examples;

import org.jspecify.annotations.NullMarked;

/** The read path that both protocols share: bounded reads, delayed fetches and offset lookups. */
@NullMarked
package io.flotilla.broker.fetch;

import org.jspecify.annotations.NullMarked;

/** The write path that both protocols share: batch validation by a topic's rules, the byte budgets and producer ids. */
@NullMarked
package io.flotilla.broker.produce;

import org.jspecify.annotations.NullMarked;

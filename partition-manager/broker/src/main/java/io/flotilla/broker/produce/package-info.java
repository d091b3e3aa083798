/** The write path that both protocols share: batch validation, the byte budget and producer ids. */
@NullMarked
package io.flotilla.broker.produce;

import org.jspecify.annotations.NullMarked;

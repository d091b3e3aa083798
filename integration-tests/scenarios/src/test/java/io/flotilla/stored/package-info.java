/** Tests that open what earlier releases stored. */
@NullMarked
package io.flotilla.stored;

import org.jspecify.annotations.NullMarked;

/** Tests of the checker. */
@NullMarked
package io.flotilla.chaos.check;

import org.jspecify.annotations.NullMarked;

/**
 * {@code flotilla partition export}. It is not with the other commands, because it needs the broker's storage as well as their
 * output formats.
 */
@NullMarked
package io.flotilla.export;

import org.jspecify.annotations.NullMarked;

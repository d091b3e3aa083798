/** {@code flotilla backup}, {@code flotilla cluster restore} and {@code flotilla topic restore}. */
@NullMarked
package io.flotilla.cli.backup;

import org.jspecify.annotations.NullMarked;

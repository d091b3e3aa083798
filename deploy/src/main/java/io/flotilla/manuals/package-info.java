/**
 * Generates the help text, the man page and the shell completion during the build. These classes are not shipped.
 */
@NullMarked
package io.flotilla.manuals;

import org.jspecify.annotations.NullMarked;

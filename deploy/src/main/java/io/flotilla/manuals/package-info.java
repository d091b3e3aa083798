/**
 * Generates the help text, the man page and the shell completion during the build, and prepares the archive's jars. These classes are not shipped.
 */
@NullMarked
package io.flotilla.manuals;

import org.jspecify.annotations.NullMarked;

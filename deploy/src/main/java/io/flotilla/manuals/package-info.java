/** The build runs these classes to describe the commands: as help, as a man page and for a shell's completion. They are not shipped. */
@NullMarked
package io.flotilla.manuals;

import org.jspecify.annotations.NullMarked;

/**
 * Changes of the cluster. The console has no code of its own for them: it runs the command line's command with the viewer's
 * client, so the command that a page shows is the one that runs. {@code AllowedCommand} lists the commands and their options.
 */
@NullMarked
package io.flotilla.console.change;

import org.jspecify.annotations.NullMarked;

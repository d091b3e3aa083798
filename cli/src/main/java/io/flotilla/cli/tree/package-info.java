/**
 * The command tree. {@link io.flotilla.cli.tree.ClientCommands} adds every noun to a root command, and is the only
 * class that depends on all of them.
 */
@NullMarked
package io.flotilla.cli.tree;

import org.jspecify.annotations.NullMarked;

/**
 * The entry point of the {@code flotilla} command. {@link io.flotilla.launcher.Flotilla} puts the client commands, the
 * broker and {@code dev} under one root command, and {@link io.flotilla.launcher.LogSetup} configures logging.
 */
@NullMarked
package io.flotilla.launcher;

import org.jspecify.annotations.NullMarked;

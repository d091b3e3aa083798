/**
 * The web console, a process of its own that uses only the public client. {@link io.flotilla.console.Console} wires its parts:
 * {@code http} is the server, {@code login} knows who sends a request, {@code monitor} samples the cluster, {@code api} serves the
 * pages' data, {@code records} searches and decodes records, and {@code change} runs the command line's commands. The pages are in
 * {@code src/main/resources}.
 */
@NullMarked
package io.flotilla.console;

import org.jspecify.annotations.NullMarked;

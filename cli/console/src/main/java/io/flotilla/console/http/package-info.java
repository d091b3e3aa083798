/**
 * The console's HTTP server. {@link io.flotilla.console.http.ConsoleServer} serves the pages' files and the routes of the API, and
 * {@code RequestFilter} refuses the requests that another web site could make a browser send.
 */
@NullMarked
package io.flotilla.console.http;

import org.jspecify.annotations.NullMarked;

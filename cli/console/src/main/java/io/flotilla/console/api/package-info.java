/**
 * The data of the pages, with one class for each part of the console. Lists come from the monitor's snapshot, restricted to what
 * the viewer may describe, and details come from the viewer's own client.
 */
@NullMarked
package io.flotilla.console.api;

import org.jspecify.annotations.NullMarked;

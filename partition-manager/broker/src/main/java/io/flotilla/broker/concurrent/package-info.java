/**
 * The serial task that keeps streams and delayed fetches single-threaded without holding a thread, and the set of open streams.
 */
@NullMarked
package io.flotilla.broker.concurrent;

import org.jspecify.annotations.NullMarked;

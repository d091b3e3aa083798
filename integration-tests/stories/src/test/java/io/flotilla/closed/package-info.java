/** These tests close a real broker as an operator does, and meet it with the SDK and the command line. */
@NullMarked
package io.flotilla.closed;

import org.jspecify.annotations.NullMarked;

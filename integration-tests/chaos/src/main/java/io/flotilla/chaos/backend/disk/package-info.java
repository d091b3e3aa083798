/** A file system for each broker, which can lose power, fill up, freeze or turn read-only. It needs root. */
@NullMarked
package io.flotilla.chaos.backend.disk;

import org.jspecify.annotations.NullMarked;

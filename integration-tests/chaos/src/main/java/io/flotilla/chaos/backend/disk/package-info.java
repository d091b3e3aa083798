/**
 * Each broker gets a file system of its own here, which can lose power, fill up or turn read-only. That needs root.
 */
@NullMarked
package io.flotilla.chaos.backend.disk;

import org.jspecify.annotations.NullMarked;

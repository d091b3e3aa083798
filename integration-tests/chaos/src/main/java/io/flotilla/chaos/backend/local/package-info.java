/**
 * {@link io.flotilla.chaos.backend.local.LocalBackend} runs a cluster of processes on the loopback address, without
 * privileges.
 */
@NullMarked
package io.flotilla.chaos.backend.local;

import org.jspecify.annotations.NullMarked;

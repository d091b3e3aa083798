/**
 * {@link io.flotilla.chaos.backend.remote.RemoteBackend} reaches an operator's cluster through its client port, and
 * injects faults with commands that the operator provides.
 */
@NullMarked
package io.flotilla.chaos.backend.remote;

import org.jspecify.annotations.NullMarked;

/**
 * Wires the client together. Internal.
 *
 * <p>{@link io.flotilla.client.runtime.ClientRuntime} is the only internal class that
 * {@link io.flotilla.client.FlotillaClient} knows. It depends on the other internal packages, and none of them depends
 * on it.
 */
@NullMarked
package io.flotilla.client.runtime;

import org.jspecify.annotations.NullMarked;

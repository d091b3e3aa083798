/**
 * Calls the application's interceptors. Internal.
 *
 * <p>{@link io.flotilla.client.intercept.SendInterceptors} runs before the producer, and
 * {@link io.flotilla.client.intercept.ReadInterceptors} after the consumer.
 * {@link io.flotilla.client.intercept.Observers} isolates the exceptions of hooks that only observe.
 */
@NullMarked
package io.flotilla.client.intercept;

import org.jspecify.annotations.NullMarked;

/**
 * Distributed tracing across the log: the producer's trace context is propagated in each record's headers. Public API.
 * It needs {@code io.opentelemetry:opentelemetry-api} on the class path, which no other package of the client uses.
 */
@NullMarked
package io.flotilla.client.tracing;

import org.jspecify.annotations.NullMarked;

/**
 * The consumer. Internal.
 *
 * <pre>
 * user's thread: FlotillaConsumer ─► ChunkReader ◄── ChunkBuffer (CreditWindow)
 *                     │ assign, seek                     ▲ chunks
 *                     ▼                                  │
 *                  Cursors ── Fetcher.reconcile ─► BrokerStreams ◄═► ReadStream, one per leader
 * </pre>
 *
 * <p>{@link io.flotilla.client.consumer.Fetcher} prefetches records, and its lock guards all its components. A
 * {@link io.flotilla.client.consumer.Cursor} holds the state of one assigned partition, and its
 * {@link io.flotilla.client.consumer.ReadProgress} is the only place where offsets change.
 * {@link io.flotilla.client.consumer.PositionLookup} resolves start positions,
 * {@link io.flotilla.client.consumer.BrokerStream} reads from a leader with credit-based flow control, and
 * {@link io.flotilla.client.consumer.FetchErrorHandler} decides how to continue after an error. These are plain objects
 * without threads or clocks; {@link io.flotilla.client.consumer.FetchLoop} delivers events to them. {@code poll}
 * decodes chunks on the application's thread.
 */
@NullMarked
package io.flotilla.client.consumer;

import org.jspecify.annotations.NullMarked;

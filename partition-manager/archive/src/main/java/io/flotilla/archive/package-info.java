/**
 * The continuous backup, restores and tiered storage (ADR 0046). {@link io.flotilla.archive.BrokerArchive} is a broker's part.
 *
 * <ul>
 *   <li>{@code store}: a directory or S3
 *   <li>{@code format}: the keys and the content of the objects
 *   <li>{@code upload}: leaders archive their closed segments
 *   <li>{@code backup}: a restore point of the whole cluster in every interval
 *   <li>{@code sweep}: the deletion of what is no longer needed
 *   <li>{@code read}: the cache for records that are only in the store
 *   <li>{@code restore}, {@code admin}: restores, and the operator's requests
 * </ul>
 *
 * <p>Threading: only the threads of {@code ArchiveThreads} call the store, so no append and no local read waits for it.
 */
@NullMarked
package io.flotilla.archive;

import org.jspecify.annotations.NullMarked;

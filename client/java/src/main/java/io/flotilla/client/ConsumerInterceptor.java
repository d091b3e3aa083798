package io.flotilla.client;

import java.util.List;
import java.util.Map;

/**
 * Intercepts the records that a consumer returns and the offsets that its group commits. Exceptions are handled as
 * follows:
 *
 * <ul>
 *   <li>If {@link #onRecords} throws, {@code poll} throws {@link InterceptorException}. The consumer seeks back, so the
 *       next poll returns the same records.
 *   <li>If {@link #onCommitted} throws, a warning with the interceptor's name is logged and the exception is ignored.
 * </ul>
 *
 * <p>Interceptors are set in {@link ConsumerSettings#interceptors()} and called in that order. The application owns
 * them; the client never closes them.
 */
public interface ConsumerInterceptor {
    /**
     * Called on the polling thread before {@code poll} returns.
     *
     * @param records at least one record
     * @return the records that {@code poll} should return; a dropped record counts as returned
     */
    default List<ConsumerRecord> onRecords(List<ConsumerRecord> records) {
        return records;
    }

    /** Called when these offsets of the consumer's group are durable. It runs on a client thread and must not block. */
    default void onCommitted(Map<TopicPartition, CommittedOffset> offsets) {}
}

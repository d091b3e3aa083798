package io.flotilla.client;

/**
 * Intercepts every record that a producer sends, and its outcome. Exceptions are handled as follows:
 *
 * <ul>
 *   <li>If {@link #onSend} throws, only that record fails, so a record is never sent without its intended change.
 *   <li>If {@link #onAcknowledged} or {@link #onFailed} throws, a warning with the interceptor's name is logged. The
 *       record and its future are not affected.
 * </ul>
 *
 * <p>Interceptors are set in {@link ProducerSettings#interceptors()} and called in that order. The application owns
 * them; the client never closes them.
 *
 * <p>Threading: called concurrently by the threads that call {@code send} and by the producer's sender thread.
 */
public interface ProducerInterceptor {
    /**
     * Called on the thread that calls {@code send}, before the partition is chosen.
     *
     * @return the record to send instead, or the same one
     * @throws RuntimeException fails the record with INVALID_RECORD, {@code not_appended}
     */
    default ProducerRecord onSend(ProducerRecord record) {
        return record;
    }

    /**
     * Called when the record is stored, before its future completes. It runs on the producer's sender thread and must
     * be quick.
     *
     * @param record the record as it was sent
     */
    default void onAcknowledged(ProducerRecord record, RecordMetadata stored) {}

    /**
     * Called when the record fails for any reason, on the producer's sender thread or on the thread that calls
     * {@code send}.
     *
     * @param record the record as it was sent, or as the last successful interceptor returned it
     */
    default void onFailed(ProducerRecord record, Throwable failure) {}
}

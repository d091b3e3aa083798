package io.flotilla.client;

import java.util.List;

/** Processes the records that a {@link ConsumerLoop} has read. */
@FunctionalInterface
public interface RecordHandler {
    /**
     * Processes these records. When it returns, they count as processed and may be committed.
     *
     * @param records at least one record; the records of each partition are in offset order
     * @throws Exception to end the loop; these records are not committed, and the group will process them again
     */
    void handle(List<ConsumerRecord> records) throws Exception;
}

package io.flotilla.client.typed;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The policy of a loop for records that cannot be deserialized. If the policy returns normally, the record counts as
 * processed and the loop continues after it.
 *
 * <p>A custom policy may store {@link DeserializationException#record()}, for example in a dead-letter topic. It is
 * called on the loop's thread, after the earlier records were handled.
 */
@FunctionalInterface
public interface UnreadableRecords {
    /** Ends the loop with the failure. The group reads the record again when the loop is restarted. */
    UnreadableRecords STOP = failure -> {
        throw failure;
    };

    /** Skips the record, and logs a warning that identifies it. */
    UnreadableRecords SKIP = new UnreadableRecords() {
        private final Logger log = LoggerFactory.getLogger(UnreadableRecords.class);

        @Override
        public void handle(DeserializationException failure) {
            log.warn(
                    "skipped an unreadable record partition={} offset={}",
                    failure.partition(),
                    failure.offset(),
                    failure.getCause());
        }
    };

    /** @throws Exception to end the loop */
    void handle(DeserializationException failure) throws Exception;
}

package io.flotilla.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import lombok.With;

/**
 * The identity and the limits of a {@link TransactionalProducer}.
 *
 * @param id the transactional id, 1 to 32,767 bytes. A restarted process uses the same one, which fences its predecessor and aborts
 *     that one's open transaction at once
 * @param timeout the coordinator aborts a transaction that is open for longer, counted from its first write; 1 ms to the broker's
 *     {@code transaction.max.timeout.ms}
 * @param producer how records are batched and sent. Its delivery timeout also limits a commit and an abort
 */
public record TransactionSettings(
        String id, @With Duration timeout, @With ProducerSettings producer) {
    public TransactionSettings {
        SettingRange.within("id in bytes", id.getBytes(StandardCharsets.UTF_8).length, 1, Short.MAX_VALUE);
        SettingRange.atLeast("timeout", timeout, Duration.ofMillis(1));
    }

    /** Returns the defaults: a timeout of 60 s, and {@link ProducerSettings#DEFAULT}. */
    public static TransactionSettings of(String id) {
        return new TransactionSettings(id, Duration.ofSeconds(60), ProducerSettings.DEFAULT);
    }
}

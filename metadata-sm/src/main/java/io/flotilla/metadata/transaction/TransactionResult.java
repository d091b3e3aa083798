package io.flotilla.metadata.transaction;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.Optional;

/**
 * The result of one {@link TransactionCommand}.
 *
 * @param refusal empty if it succeeded
 * @param producer the incarnation with which the sender continues
 * @param number of the id's latest transaction
 */
public record TransactionResult(Optional<Refusal> refusal, ProducerEpoch producer, long number) {
    /** Why a command was refused; the message has the values and the remedy. */
    public record Refusal(ErrorCode code, String message) {}

    public static TransactionResult of(Transaction transaction) {
        return new TransactionResult(Optional.empty(), transaction.producer(), transaction.number());
    }

    public static TransactionResult refused(ErrorCode code, String message) {
        return new TransactionResult(Optional.of(new Refusal(code, message)), ProducerEpoch.NONE, 0);
    }

    public boolean isRefusedWith(ErrorCode code) {
        return refusal.filter(reason -> reason.code() == code).isPresent();
    }

    /** @throws Refused if the command was refused */
    public TransactionResult orThrow() {
        if (refusal.isPresent()) {
            throw new Refused(refusal.get().code(), refusal.get().message());
        }
        return this;
    }
}

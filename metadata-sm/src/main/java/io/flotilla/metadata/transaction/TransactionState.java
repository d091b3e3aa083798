package io.flotilla.metadata.transaction;

import java.util.Arrays;

/** The states of a transactional id. Their numbers are stored, and they and the names are Kafka's. */
public enum TransactionState {
    EMPTY(0, "Empty"),
    ONGOING(1, "Ongoing"),
    PREPARE_COMMIT(2, "PrepareCommit"),
    PREPARE_ABORT(3, "PrepareAbort"),
    COMPLETE_COMMIT(4, "CompleteCommit"),
    COMPLETE_ABORT(5, "CompleteAbort");

    private final int number;
    private final String kafkaName;

    TransactionState(int number, String kafkaName) {
        this.number = number;
        this.kafkaName = kafkaName;
    }

    /** @throws IllegalArgumentException if no state has this number */
    public static TransactionState ofNumber(int number) {
        return Arrays.stream(values())
                .filter(state -> state.number == number)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no transaction state has the number " + number));
    }

    public int number() {
        return number;
    }

    public String kafkaName() {
        return kafkaName;
    }

    /** Returns whether the outcome is decided, and some partition may still lack its marker. */
    public boolean isPrepared() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /** Returns whether the transaction is open in some partition, or may be. */
    public boolean isActive() {
        return this == ONGOING || isPrepared();
    }

    public boolean isCommit() {
        return this == PREPARE_COMMIT || this == COMPLETE_COMMIT;
    }

    public boolean isAbort() {
        return this == PREPARE_ABORT || this == COMPLETE_ABORT;
    }
}

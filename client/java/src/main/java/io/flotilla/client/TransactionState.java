package io.flotilla.client;

/** The states of a transactional id, as in Kafka. */
public enum TransactionState {
    /** Its producer has not begun a transaction. */
    EMPTY,
    ONGOING,
    /** The transaction has committed, and some partition may not know yet. */
    PREPARE_COMMIT,
    /** The transaction was aborted, and some partition may not know yet. */
    PREPARE_ABORT,
    COMPLETE_COMMIT,
    COMPLETE_ABORT,
    /** A state that is newer than this client. */
    UNKNOWN
}

package io.flotilla.client;

/** The state of a long-running operation. */
public enum OperationState {
    RUNNING,
    DONE,
    FAILED,
    CANCELLED,
    /** A state of a newer broker that this client does not know. */
    UNKNOWN
}

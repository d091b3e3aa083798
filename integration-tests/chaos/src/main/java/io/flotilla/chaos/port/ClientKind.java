package io.flotilla.chaos.port;

/** The client library that the workloads use. */
public enum ClientKind {
    /** Flotilla's Java SDK. */
    FLOTILLA,
    /** Kafka's own Java clients, unchanged, at the brokers' port for them. */
    KAFKA
}

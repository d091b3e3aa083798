package io.flotilla.broker.kafka.codec;

/** Classifies a request by whether it can start before the previous one has its response. */
public enum RequestKind {
    /** A Produce request. */
    APPEND,
    /** A small OffsetCommit request. */
    COMMIT,
    /** All others, which run alone. */
    OTHER;

    /** Returns whether it can start while the previous request runs. Requests of one kind take effect in the order they start. */
    public boolean canPipelineAfter(RequestKind ahead) {
        return this == ahead && this != OTHER;
    }
}

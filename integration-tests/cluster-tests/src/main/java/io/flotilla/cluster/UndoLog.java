package io.flotilla.cluster;

import java.util.List;

/** Records each resource that could outlive this JVM before it is created, so that another process can clean it up. */
@FunctionalInterface
public interface UndoLog {
    /** Records nothing, for callers that clean up by themselves. */
    UndoLog NONE = (kind, what, undo) -> {};

    /**
     * @param kind the kind of resource, in one word
     * @param what its name
     * @param undo a command that removes it and is harmless if it does not exist
     */
    void record(String kind, String what, List<String> undo);
}

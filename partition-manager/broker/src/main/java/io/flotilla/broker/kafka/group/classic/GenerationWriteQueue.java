package io.flotilla.broker.kafka.group.classic;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serializes the writes of one group's generations. A newer generation replaces one that is still queued. Not thread-safe. */
final class GenerationWriteQueue {
    private @Nullable Generation waiting;
    private boolean writing;
    private int numbers;

    /** Returns the next write's number. */
    int nextNumber() {
        return ++numbers;
    }

    void put(Generation generation) {
        waiting = generation;
    }

    /** Returns the generation to write now; none while a write is in flight. */
    Optional<Generation> take() {
        Optional<Generation> taken = writing ? Optional.empty() : Optional.ofNullable(waiting);
        if (taken.isPresent()) {
            writing = true;
            waiting = null;
        }
        return taken;
    }

    /** Ends the write in flight, and returns whether no newer generation exists. */
    boolean completed(int number) {
        writing = false;
        return number == numbers;
    }

    boolean isIdle() {
        return waiting == null && !writing;
    }
}

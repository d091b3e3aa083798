package io.flotilla.client.consumer;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Optional;

/**
 * The chunks that wait for {@code poll}, in arrival order. Each holds credit of its stream until it is released, which
 * bounds the buffer.
 *
 * <p>Pure; confined to the {@link Fetcher}'s lock.
 */
final class ChunkBuffer {
    private final ArrayDeque<BufferedChunk> chunks = new ArrayDeque<>();

    void add(BufferedChunk chunk) {
        chunks.add(chunk);
    }

    /** Removes the next chunk, if there is one. The caller must release it. */
    Optional<BufferedChunk> take() {
        return Optional.ofNullable(chunks.pollFirst());
    }

    /** Returns the credit of a chunk that was read or dropped. */
    void release(BufferedChunk chunk) {
        if (chunk.isCurrent()) {
            chunk.cursor().released();
        }
        chunk.from().releaseCredit(chunk.sizeInBytes());
    }

    /** Releases the chunks that a seek or a pause has made stale. */
    void dropStale() {
        Iterator<BufferedChunk> waiting = chunks.iterator();
        while (waiting.hasNext()) {
            BufferedChunk chunk = waiting.next();
            if (!chunk.isCurrent()) {
                waiting.remove();
                release(chunk);
            }
        }
    }

    void clear() {
        chunks.clear();
    }
}

package io.flotilla.archive.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Immutable objects under keys such as {@code a/b/c}. A call that fails may still take effect later.
 *
 * <p>Threading: thread-safe; every method blocks.
 */
public interface ObjectStore {
    /** The content of an object. It may be read more than once. */
    interface Content {
        long bytes();

        InputStream open() throws IOException;

        /** Wraps the remaining bytes of a heap buffer. */
        static Content of(ByteBuffer buffer) {
            return new Content() {
                @Override
                public long bytes() {
                    return buffer.remaining();
                }

                @Override
                @SuppressWarnings("ByteBufferBackingArray") // with its offset
                public InputStream open() {
                    return new ByteArrayInputStream(
                            buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining());
                }
            };
        }
    }

    /** Receives the objects of a listing. */
    interface Visitor {
        void visit(String key, long bytes) throws IOException;
    }

    /** Stores an object atomically and durably. A key is written once, but the call may be repeated with the same content. */
    void put(String key, Content content) throws IOException;

    /** @throws DamagedObject if it does not exist */
    ByteBuffer get(String key) throws IOException;

    /** @throws DamagedObject if it does not exist or is too short */
    ByteBuffer get(String key, long position, int length) throws IOException;

    /**
     * Visits, in any order, at least the objects that exist from before the call until its end.
     *
     * @param prefix ends with a slash
     */
    void list(String prefix, Visitor visitor) throws IOException;

    /** Returns the distinct parts of the keys before their first slash. */
    List<String> directories() throws IOException;

    /** Deletes an object, if it exists. */
    void delete(String key) throws IOException;
}

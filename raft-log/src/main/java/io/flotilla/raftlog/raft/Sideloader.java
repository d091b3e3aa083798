package io.flotilla.raftlog.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Stores large entries in a state machine's own files before they are committed, so that the log needs only a pointer
 * to each and their bytes are written once. The pointer's format is the state machine's.
 *
 * <p>Threading: {@link #write}, {@link #sync} and {@link #discard} are called by one thread at a time, in log order and
 * concurrently with {@link ReplicatedState#apply}. Any thread may call {@link #read} and {@link #bytesOf}.
 */
public interface Sideloader {
    /** What the log holds for an entry: its bytes, which are empty for Raft's own entries, or a pointer. */
    record Stored(ByteBuffer bytes, boolean isPointer) {}

    /** The log that holds the pointers. */
    interface Log {
        /** Returns the pointer of a durable entry, if it has one. */
        Optional<ByteBuffer> pointerAt(long index);

        /** Returns the pointers of the durable entries after an index. Their bytes must be kept. */
        List<ByteBuffer> pointersAfter(long index);

        /**
         * Copies the sideloaded entries from an index on into the log, and discards their bytes. Blocks until that is
         * durable, so the caller must hold no lock that the sideloader's methods need.
         */
        void inlineFrom(long index) throws IOException;

        /** Reports a durable checkpoint, before any bytes of the entries up to it are deleted. */
        void checkpointed(long index);
    }

    /** Connects the log. If it has pointers, this precedes {@link ReplicatedState#open}. */
    void attach(Log log);

    /**
     * Writes an entry where applying it is expected to put its bytes. They are durable after {@link #sync}.
     *
     * @param preceding returns an earlier entry by its index, or empty if it is not available
     * @return its pointer, or empty if the log must hold the entry itself
     */
    Optional<ByteBuffer> write(LogPosition position, ByteBuffer entry, LongFunction<Optional<Stored>> preceding)
            throws IOException;

    /** Makes everything durable that {@link #write} has written. Follows each series of writes, also a failed one. */
    void sync() throws IOException;

    /**
     * Returns an entry that has the same effect as the one that was written.
     *
     * @throws IOException if its bytes are damaged or have been deleted
     */
    ByteBuffer read(ByteBuffer pointer) throws IOException;

    /** Returns how many bytes a pointer stands for. */
    int bytesOf(ByteBuffer pointer);

    /** Deletes the bytes of an entry and of all later ones, to which the durable log no longer points. */
    void discard(long index, ByteBuffer pointer) throws IOException;
}

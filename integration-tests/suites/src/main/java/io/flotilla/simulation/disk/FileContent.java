package io.flotilla.simulation.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** A file's bytes, with copy-on-write sharing between copies. */
final class FileContent {
    private static final byte[] NOTHING = new byte[0];

    private byte[] bytes;
    private int size;

    /** The bytes below this position are shared with copies. */
    private int shared;

    private FileContent(byte[] bytes, int size, int shared) {
        this.bytes = bytes;
        this.size = size;
        this.shared = shared;
    }

    static FileContent empty() {
        return new FileContent(NOTHING, 0, 0);
    }

    /** Returns a snapshot that later changes do not affect. */
    FileContent copy() {
        shared = Math.max(shared, size);
        return new FileContent(bytes, size, bytes.length); // only the original may grow in the shared array
    }

    int size() {
        return size;
    }

    int read(int position, ByteBuffer target) {
        if (position >= size) {
            return -1;
        }
        int count = Math.min(target.remaining(), size - position);
        target.put(bytes, position, count);
        return count;
    }

    /** Overwrites or extends the content. A gap after the end is filled with zeros. */
    void write(int position, byte[] source, int count) {
        int end = position + count;
        int changedFrom = Math.min(position, size);
        if (changedFrom < shared || end > bytes.length) {
            byte[] own = new byte[capacityFor(Math.max(size, end))];
            System.arraycopy(bytes, 0, own, 0, size);
            bytes = own;
            shared = 0;
        } else if (position > size) {
            Arrays.fill(bytes, size, position, (byte) 0);
        }
        System.arraycopy(source, 0, bytes, position, count);
        size = Math.max(size, end);
    }

    private static int capacityFor(int size) {
        return size + (size >> 1);
    }

    void truncate(int newSize) {
        size = Math.min(size, newSize);
    }

    /**
     * Returns the first position at which the content differs from the first {@code count} given bytes, or -1 if they
     * are equal.
     */
    int mismatch(byte[] expected, int count) {
        return Arrays.mismatch(bytes, 0, size, expected, 0, count);
    }
}

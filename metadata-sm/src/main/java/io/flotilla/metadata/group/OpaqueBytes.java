package io.flotilla.metadata.group;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Bytes that the members of a group exchange and that the broker does not interpret. */
public final class OpaqueBytes {
    public static final OpaqueBytes NONE = new OpaqueBytes(new byte[0]);

    private final byte[] bytes;

    /** @param bytes must not be modified afterwards */
    public OpaqueBytes(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns the array, which must not be modified. */
    public byte[] array() {
        return bytes;
    }

    public int length() {
        return bytes.length;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OpaqueBytes that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return bytes.length + " bytes";
    }
}

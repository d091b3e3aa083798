package io.flotilla.archive.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.flotilla.archive.store.DamagedObject;
import io.flotilla.archive.store.StoreException;
import io.flotilla.raftlog.io.Crc32c;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** The magic number "FLAR", the version 1, the content compressed with zlib, and the CRC-32C of all that. Integers are big-endian. */
public final class Envelope {
    private static final int MAGIC = 0x464C4152;
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 8;
    private static final int CONTENT_BYTES_MAX = 256 << 20;

    private Envelope() {}

    public static ByteBuffer wrap(MessageLite message) {
        return wrap(message.toByteString());
    }

    public static ByteBuffer wrap(ByteString content) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(compressed)) {
            content.writeTo(out);
        } catch (IOException impossible) {
            throw new UncheckedIOException("cannot write to memory", impossible);
        }
        ByteBuffer wrapped = ByteBuffer.allocate(HEADER_BYTES + compressed.size() + Integer.BYTES);
        wrapped.putInt(MAGIC).putInt(VERSION).put(compressed.toByteArray());
        return wrapped.putInt(Crc32c.beforePosition(wrapped)).flip();
    }

    /**
     * @param key for messages
     * @throws DamagedObject if the checksum is wrong
     * @throws StoreException if a newer release wrote it
     */
    public static byte[] unwrap(String key, ByteBuffer bytes) throws IOException {
        ByteBuffer wrapped = bytes.slice();
        int end = wrapped.limit() - Integer.BYTES;
        if (end < HEADER_BYTES || wrapped.getInt(0) != MAGIC || wrapped.getInt(end) != Crc32c.of(wrapped, 0, end)) {
            throw new DamagedObject(key, "does not match its CRC-32C");
        }
        if (wrapped.getInt(Integer.BYTES) != VERSION) {
            throw new StoreException("the object " + key + " has version " + wrapped.getInt(Integer.BYTES)
                    + ", and this release knows version " + VERSION + "; run a newer one");
        }
        ByteString compressed = UnsafeByteOperations.unsafeWrap(wrapped.slice(HEADER_BYTES, end - HEADER_BYTES));
        try (InputStream in = new InflaterInputStream(compressed.newInput())) {
            byte[] content = in.readNBytes(CONTENT_BYTES_MAX);
            if (in.read() >= 0) {
                throw new DamagedObject(key, "has more than " + CONTENT_BYTES_MAX + " bytes");
            }
            return content;
        }
    }
}

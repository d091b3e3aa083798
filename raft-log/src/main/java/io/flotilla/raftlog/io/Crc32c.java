package io.flotilla.raftlog.io;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The checksum of the stored formats. No method changes a buffer's position or limit. */
public final class Crc32c {
    private Crc32c() {}

    public static int of(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }

    public static int of(ByteBuffer buffer, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(from, length));
        return (int) crc.getValue();
    }

    public static int beforePosition(ByteBuffer buffer) {
        return of(buffer, 0, buffer.position());
    }
}

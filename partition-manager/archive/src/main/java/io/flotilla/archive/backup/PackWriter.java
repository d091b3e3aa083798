package io.flotilla.archive.backup;

import io.flotilla.archive.context.ArchiveContext;
import io.flotilla.archive.format.ArchiveKeys;
import io.flotilla.archive.store.ObjectStore;
import io.flotilla.archive.v1.PackExtent;
import io.flotilla.raftlog.io.Crc32c;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Collects extents and uploads them in packs. An extent can be read once {@link #flush} has returned. Threading: confined to one thread. */
final class PackWriter {
    /** A pack is uploaded when it has reached this size. */
    static final int PACK_BYTES = 16 << 20;

    private final ArchiveContext context;
    private final ArchiveKeys keys;
    private final long round;
    private ByteBuffer pack = ByteBuffer.allocate(0);
    private String key = "";

    /** A failed upload, which makes every extent of this writer useless. */
    static final class PackLost extends IOException {
        private static final long serialVersionUID = 1L;

        PackLost(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    PackWriter(ArchiveContext context, String archive, long round) {
        this.context = context;
        this.keys = new ArchiveKeys(archive);
        this.round = round;
    }

    /** Copies the remaining bytes of a buffer. */
    PackExtent.Builder add(ByteBuffer bytes) throws PackLost {
        if (pack.position() + bytes.remaining() > PACK_BYTES) {
            flush();
        }
        if (pack.position() == 0) {
            key = keys.pack(round, context.nonce());
        }
        if (pack.remaining() < bytes.remaining()) {
            int capacity = Math.max(pack.position() + bytes.remaining(), Math.min(PACK_BYTES, 2 * pack.capacity()));
            pack = ByteBuffer.allocate(capacity).put(pack.flip());
        }
        PackExtent.Builder extent = PackExtent.newBuilder()
                .setPack(key)
                .setPosition(pack.position())
                .setLength(bytes.remaining())
                .setCrc(Crc32c.of(bytes, bytes.position(), bytes.remaining()));
        pack.put(bytes.duplicate());
        return extent;
    }

    void flush() throws PackLost {
        if (pack.position() == 0) {
            return;
        }
        try {
            context.uploadThrottle().await(pack.position());
            context.stores().own().put(key, ObjectStore.Content.of(pack.flip()));
        } catch (IOException failed) {
            throw new PackLost(failed);
        }
        pack = ByteBuffer.allocate(0); // a call that has timed out may still read the old one
    }
}

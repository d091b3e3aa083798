package io.flotilla.protocol.record;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import net.jpountz.xxhash.StreamingXXHash32;
import net.jpountz.xxhash.XXHashFactory;
import org.jspecify.annotations.Nullable;

/**
 * Verifies an LZ4 frame's content against the frame's declared size and checksum. Kafka's clients ignore both, because
 * the batch has its own checksum. The lz4 C library, which clients in other languages use, checks them.
 */
final class Lz4Content {
    private final OptionalLong size;
    private final @Nullable StreamingXXHash32 checksum;
    private long sizeSoFar;

    /**
     * @param size the declared size; empty if the frame has none
     * @param checksummed whether the frame has a checksum of its content at its end
     */
    Lz4Content(OptionalLong size, boolean checksummed) {
        this.size = size;
        this.checksum = checksummed ? XXHashFactory.fastestJavaInstance().newStreamingHash32(0) : null;
    }

    /** Adds the next block, without changing it. */
    void follows(ByteBuffer block) {
        sizeSoFar += block.remaining();
        if (checksum != null) {
            byte[] bytes = new byte[block.remaining()];
            block.duplicate().get(bytes);
            checksum.update(bytes, 0, bytes.length);
        }
    }

    /** @param input little-endian, positioned after the frame's end mark */
    void ended(ByteBuffer input) throws IOException {
        if (size.isPresent() && size.getAsLong() != sizeSoFar) {
            throw new IOException("frame has " + sizeSoFar + " bytes of content, it says " + size.getAsLong());
        }
        if (checksum != null && checksum.getValue() != input.getInt()) {
            throw new IOException("the frame's content does not match its checksum");
        }
    }
}

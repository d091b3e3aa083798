package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.Records;
import io.flotilla.chaos.port.ReceivedRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the values of a run, so that any foreign, truncated or altered byte is detected, and so is a
 * value under the wrong key.
 *
 * <pre>
 * bytes  field, big-endian
 *     4  magic
 *     8  run
 *     4  producer
 *     8  sequence
 *     4  length of the next two fields
 *     4  CRC-32C of the record's key
 *     n  filling
 *     4  CRC-32C of all bytes before it
 * </pre>
 *
 * @param run the id that distinguishes this run from others
 */
public record ValueCodec(long run) {
    /** The size of a value without payload. */
    public static final int OVERHEAD_BYTES = 36;

    private static final int MAGIC = 0x464c5431;
    private static final int TOMBSTONE_MAGIC = 0x464c5430;
    private static final int CRC_BYTES = Integer.BYTES;
    private static final int SMALL_BYTES = 256;
    private static final int MEDIUM_BYTES = 4 << 10;
    private static final int LARGE_BYTES = 64 << 10;

    public static byte[] key(int number) {
        return ("key-" + number).getBytes(StandardCharsets.UTF_8);
    }

    /** Encodes a value with a payload of the given size. */
    public byte[] value(int producer, long sequence, byte[] key, int bytes, SplittableRandom random) {
        return encode(MAGIC, producer, sequence, key, bytes, random);
    }

    /** Encodes the identity of a tombstone, for its header. It has the layout of an empty value, with another magic. */
    public byte[] tombstoneId(int producer, long sequence, byte[] key) {
        return encode(TOMBSTONE_MAGIC, producer, sequence, key, 0, new SplittableRandom(0));
    }

    private byte[] encode(int magic, int producer, long sequence, byte[] key, int bytes, SplittableRandom random) {
        ByteBuffer value = ByteBuffer.allocate(OVERHEAD_BYTES + bytes);
        value.putInt(magic).putLong(run).putInt(producer).putLong(sequence);
        value.putInt(CRC_BYTES + bytes).putInt(crcOf(key, key.length));
        // Half random bytes and half zeros, so that the value compresses, but not completely.
        for (int i = 0; i < bytes / 2 / Long.BYTES; i++) {
            value.putLong(random.nextLong());
        }
        int crcAt = value.capacity() - CRC_BYTES;
        return value.putInt(crcAt, crcOf(value.array(), crcAt)).array();
    }

    /**
     * Picks a payload size: about 85 % are below 256 bytes, 13 % below 4 KiB, 1.9 % below 64 KiB, and 0.1 % up to the
     * maximum.
     */
    static int bytes(SplittableRandom random, int bytesMax) {
        int dice = random.nextInt(1_000);
        int below = dice < 850 ? SMALL_BYTES : dice < 980 ? MEDIUM_BYTES : dice < 999 ? LARGE_BYTES : bytesMax;
        return random.nextInt(Math.min(below, bytesMax) + 1);
    }

    /** Adds a record that was read, with the identity of its value or as a foreign record. */
    public void add(Records records, ReceivedRecord record) {
        add(records, record.offset(), record.timestampMillis(), record.key(), record.value(), record.tombstoneId());
    }

    /** Adds a record of a topic that has no tombstones. */
    public void add(
            Records records, long offset, long timestampMillis, byte @Nullable [] key, byte @Nullable [] value) {
        add(records, offset, timestampMillis, key, value, null);
    }

    /** Adds a record from its fields. One without a value is identified by its {@code tombstoneId}. */
    public void add(
            Records records,
            long offset,
            long timestampMillis,
            byte @Nullable [] key,
            byte @Nullable [] recordValue,
            byte @Nullable [] tombstoneId) {
        byte[] value = recordValue == null ? tombstoneId : recordValue;
        if (key != null && value != null && value.length >= OVERHEAD_BYTES) {
            ByteBuffer fields = ByteBuffer.wrap(value);
            boolean ours =
                    fields.getInt() == (recordValue == null ? TOMBSTONE_MAGIC : MAGIC) && fields.getLong() == run;
            int producer = fields.getInt();
            long sequence = fields.getLong();
            int crcAt = value.length - CRC_BYTES;
            if (ours
                    && fields.getInt() == CRC_BYTES + value.length - OVERHEAD_BYTES
                    && fields.getInt() == crcOf(key, key.length)
                    && fields.getInt(crcAt) == crcOf(value, crcAt)) {
                records.add(offset, producer, sequence, timestampMillis);
                return;
            }
        }
        records.add(offset, Records.FOREIGN, -1, timestampMillis);
    }

    private static int crcOf(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}

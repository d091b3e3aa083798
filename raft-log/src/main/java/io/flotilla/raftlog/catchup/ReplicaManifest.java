package io.flotilla.raftlog.catchup;

import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Describes a replica at one checkpoint: the checkpoint itself and the segment bytes up to it.
 *
 * <table>
 * <caption>Manifest, version 1 or 2; integers big-endian</caption>
 * <tr><th>Bytes</th><th>Field</th></tr>
 * <tr><td>4</td><td>magic, "FLRM"</td></tr>
 * <tr><td>4</td><td>version: 2 if it has a known prefix, which only a broker that reads it requests; else 1</td></tr>
 * <tr><td>4</td><td>bytes of the body</td></tr>
 * <tr><td colspan="2">body:</td></tr>
 * <tr><td>16</td><td>Raft group of the replica</td></tr>
 * <tr><td>8, 8</td><td>term and index of the last entry applied</td></tr>
 * <tr><td>4, then as many</td><td>the checkpoint file: its size, and the file as it is</td></tr>
 * <tr><td>4</td>
 *     <td>number of segments, then for each by base offset: base offset (8), bytes (4), CRC-32C of those bytes
 *     (4)</td></tr>
 * <tr><td>8, 4, 8</td><td>in version 2: the components of the {@link KnownPrefix}</td></tr>
 * <tr><td colspan="2">after the body:</td></tr>
 * <tr><td>4</td><td>CRC-32C of all bytes before</td></tr>
 * </table>
 *
 * @param checkpoint the bytes of the checkpoint file, read-only
 * @param known the segments' checksums leave out these bytes, and are 0 for the segments that it covers
 */
public record ReplicaManifest(
        GroupId group, LogPosition position, ByteBuffer checkpoint, List<SegmentSummary> segments, KnownPrefix known) {
    private static final int MAGIC = 0x464C524D;
    private static final int VERSION = 1;
    private static final int VERSION_WITH_PREFIX = 2;
    private static final int PREFIX_BYTES = 20;
    private static final int HEADER_BYTES = 12;
    private static final int CRC_BYTES = 4;
    private static final int FIXED_BODY_BYTES = 16 + 16 + 4 + 4;
    private static final int SEGMENT_BYTES = 16;

    public ReplicaManifest {
        checkpoint = checkpoint.asReadOnlyBuffer();
        segments = List.copyOf(segments);
        for (int i = 1; i < segments.size(); i++) {
            if (segments.get(i - 1).baseOffset() >= segments.get(i).baseOffset()) {
                throw new IllegalArgumentException("segment " + segments.get(i) + " comes after " + segments.get(i - 1)
                        + "; they must be in the order of their base offsets");
            }
        }
    }

    /** Creates a manifest whose checksums cover all bytes. */
    public ReplicaManifest(GroupId group, LogPosition position, ByteBuffer checkpoint, List<SegmentSummary> segments) {
        this(group, position, checkpoint, segments, KnownPrefix.NONE);
    }

    @Override
    public ByteBuffer checkpoint() {
        return checkpoint.duplicate();
    }

    public long bytes() {
        return segments.stream().mapToLong(SegmentSummary::bytes).sum();
    }

    public ByteBuffer encode() {
        int bodyBytes = FIXED_BODY_BYTES
                + checkpoint.remaining()
                + segments.size() * SEGMENT_BYTES
                + (known.isNone() ? 0 : PREFIX_BYTES);
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + bodyBytes + CRC_BYTES);
        bytes.putInt(MAGIC)
                .putInt(known.isNone() ? VERSION : VERSION_WITH_PREFIX)
                .putInt(bodyBytes);
        bytes.putLong(group.value().getMostSignificantBits());
        bytes.putLong(group.value().getLeastSignificantBits());
        bytes.putLong(position.term()).putLong(position.index());
        bytes.putInt(checkpoint.remaining()).put(checkpoint());
        bytes.putInt(segments.size());
        for (SegmentSummary segment : segments) {
            bytes.putLong(segment.baseOffset()).putInt(segment.bytes()).putInt(segment.crc());
        }
        if (!known.isNone()) {
            bytes.putLong(known.segmentBase()).putInt(known.bytes()).putLong(known.endOffset());
        }
        return bytes.putInt(Crc32c.beforePosition(bytes)).flip();
    }

    /**
     * @param bytes one complete manifest
     * @throws IOException if it is corrupt or of another version
     */
    public static ReplicaManifest decode(ByteBuffer bytes) throws IOException {
        try {
            ByteBuffer rest = bytes.slice();
            int version = checkFrame(rest);
            GroupId group = new GroupId(new UUID(rest.getLong(), rest.getLong()));
            LogPosition position = new LogPosition(rest.getLong(), rest.getLong());
            int checkpointBytes = rest.getInt();
            ByteBuffer checkpoint = rest.slice(rest.position(), checkpointBytes);
            rest.position(rest.position() + checkpointBytes);
            List<SegmentSummary> segments = new ArrayList<>();
            for (int left = rest.getInt(); left > 0; left--) {
                segments.add(new SegmentSummary(rest.getLong(), rest.getInt(), rest.getInt()));
            }
            KnownPrefix known = version == VERSION
                    ? KnownPrefix.NONE
                    : new KnownPrefix(rest.getLong(), rest.getInt(), rest.getLong());
            return new ReplicaManifest(group, position, checkpoint, segments, known);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | BufferUnderflowException corrupt) {
            throw new IOException("manifest of a replica is corrupt: " + corrupt.getMessage(), corrupt);
        }
    }

    /** Returns the version. */
    private static int checkFrame(ByteBuffer bytes) {
        int magic = bytes.getInt();
        int version = bytes.getInt();
        int bodyBytes = bytes.getInt();
        if (magic != MAGIC || version < VERSION || version > VERSION_WITH_PREFIX) {
            throw new IllegalArgumentException("magic " + Integer.toHexString(magic) + " and version " + version
                    + "; this release knows magic 464c524d and versions 1 and 2");
        }
        if (bodyBytes != bytes.remaining() - CRC_BYTES) {
            throw new IllegalArgumentException(
                    "body of " + (bytes.remaining() - CRC_BYTES) + " bytes, expected " + bodyBytes);
        }
        int crc = Crc32c.beforePosition(bytes.duplicate().position(bytes.limit() - CRC_BYTES));
        if (crc != bytes.getInt(bytes.limit() - CRC_BYTES)) {
            throw new IllegalArgumentException("its bytes do not match its CRC-32C");
        }
        return version;
    }
}

package io.flotilla.raftlog.raft.ratis.liveness;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * The heartbeat of one host to another, for all the listed groups that the sender leads.
 *
 * <p>It is encoded as the version (8 bytes), a byte that is 1 if a list follows, and for each group its id (16) and term
 * (8). Integers are big-endian.
 *
 * @param version identifies the list; 0 or more
 * @param terms the list: the term in which the sender leads each group; absent once the receiver has acknowledged it
 */
public record HostHeartbeat(long version, Optional<Map<UUID, Long>> terms) {
    /** The most groups in a list, which then fits into a frame. Further groups keep their own heartbeats. */
    static final int GROUPS_MAX = 65_536;

    private static final int GROUPS_WITHOUT_GRACE = 32;
    private static final long GRACE_MILLIS_PER_GROUP = 15;

    /** With the default election timeout, a host is then lost after 9 s, like a Kafka broker. */
    private static final long GRACE_MILLIS_MAX = 7_500;

    private static final int ID_BYTES = 2 * Long.BYTES;

    /**
     * Returns how much longer than the election timeout a connected host may be silent. A false alarm costs one election
     * for each listed group, which a host that is merely slow can least afford.
     */
    static long graceMillis(int groups) {
        return Math.min(GRACE_MILLIS_MAX, GRACE_MILLIS_PER_GROUP * Math.max(0, groups - GROUPS_WITHOUT_GRACE));
    }

    public BytesValue encode() {
        Map<UUID, Long> listed = terms.orElse(Map.of());
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + 1 + listed.size() * (ID_BYTES + Long.BYTES));
        out.putLong(version).put((byte) (terms.isPresent() ? 1 : 0));
        listed.forEach((group, term) -> putId(out, group).putLong(term));
        return BytesValue.of(UnsafeByteOperations.unsafeWrap(out.flip()));
    }

    /** @throws BufferUnderflowException if the content is incomplete */
    public static HostHeartbeat decode(BytesValue content) {
        ByteBuffer in = content.getValue().asReadOnlyByteBuffer();
        long version = in.getLong();
        if (in.get() == 0) {
            return new HostHeartbeat(version, Optional.empty());
        }
        Map<UUID, Long> terms = new HashMap<>();
        while (in.hasRemaining()) {
            terms.put(new UUID(in.getLong(), in.getLong()), in.getLong());
        }
        return new HostHeartbeat(version, Optional.of(terms));
    }

    private static ByteBuffer putId(ByteBuffer out, UUID group) {
        return out.putLong(group.getMostSignificantBits()).putLong(group.getLeastSignificantBits());
    }

    /**
     * The response to a host heartbeat. It is encoded as the version (8 bytes) and the ids of the groups (16 each).
     *
     * @param version the heartbeat's, or {@link #UNKNOWN} if the receiver does not have that list
     * @param rejected the listed groups whose local members do not follow the sender in the listed term
     */
    public record Reply(long version, Set<UUID> rejected) {
        static final long UNKNOWN = -1;

        public BytesValue encode() {
            ByteBuffer out =
                    ByteBuffer.allocate(Long.BYTES + rejected.size() * ID_BYTES).putLong(version);
            rejected.forEach(group -> putId(out, group));
            return BytesValue.of(UnsafeByteOperations.unsafeWrap(out.flip()));
        }

        /** @throws BufferUnderflowException if the content is incomplete */
        public static Reply decode(BytesValue content) {
            ByteBuffer in = content.getValue().asReadOnlyByteBuffer();
            long version = in.getLong();
            Set<UUID> rejected = new HashSet<>();
            while (in.hasRemaining()) {
                rejected.add(new UUID(in.getLong(), in.getLong()));
            }
            return new Reply(version, rejected);
        }
    }
}

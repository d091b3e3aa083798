package io.flotilla.broker.config;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * The number of replicas that a broker can host, derived from the most memory and files that each can use.
 *
 * @param replicasMax 1 or more
 * @param unsharedReplicasMax the limit while the feature level gives each replica its own Raft log
 * @param raftSegmentBytes size of a Raft log segment, whose entries stay on the heap while it is open
 */
public record Capacity(int replicasMax, int unsharedReplicasMax, int raftSegmentBytes) {
    private static final int MIB = 1 << 20;

    /** Open Raft log segments may fill the heap divided by this. */
    private static final int HEAP_DIVISOR = 2;

    private static final int RAFT_SEGMENT_BYTES_MIN = 2 * MIB;
    private static final int RAFT_SEGMENT_BYTES_MAX = 8 * MIB;

    /** Direct memory for connections, and for each Raft log's write buffer, which holds the largest entry. */
    private static final long CONNECTION_BYTES = 128 * MIB;

    private static final long WRITE_BUFFER_BYTES = MIB + 72 * (1 << 10);

    /** A replica in the write-ahead log has no entries on the heap and no write buffer. */
    private static final long SHARING_HEAP_BYTES = 48 << 10;

    /** Open files without any replica, and for each replica: log, segments and locks. */
    private static final long FILES_BASE = 512;

    private static final long FILES_PER_REPLICA = 8;

    /**
     * The resource limits of a process.
     *
     * @param heapBytes maximum heap size
     * @param directBytes maximum direct memory
     * @param files maximum number of open files
     */
    public record Machine(long heapBytes, long directBytes, long files) {
        /** Returns the limits of this process. */
        public static Machine current() {
            long heap = Runtime.getRuntime().maxMemory();
            long direct = Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("MaxDirectMemorySize")
                    .getValue());
            long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                    ? unix.getMaxFileDescriptorCount()
                    : Long.MAX_VALUE;
            return new Machine(heap, direct == 0 ? heap : direct, files); // 0 means the heap's size
        }
    }

    /** @param configured the operator's limit; 0 derives it from the machine */
    static Capacity of(Machine machine, int configured) {
        if (configured == 0) {
            // Most brokers have few replicas, and small segments cost a busy one a third of its throughput.
            return new Capacity(sharingReplicasOn(machine), unsharedReplicasOn(machine), RAFT_SEGMENT_BYTES_MAX);
        }
        int replicas = configured;
        long share = machine.heapBytes() / HEAP_DIVISOR / replicas;
        return new Capacity(
                replicas, replicas, (int) Math.max(RAFT_SEGMENT_BYTES_MIN, Math.min(RAFT_SEGMENT_BYTES_MAX, share)));
    }

    /** Open files are no limit, because such a replica opens its segments on demand. */
    private static int sharingReplicasOn(Machine machine) {
        return Math.clamp(machine.heapBytes() / HEAP_DIVISOR / SHARING_HEAP_BYTES, 1, Integer.MAX_VALUE);
    }

    private static int unsharedReplicasOn(Machine machine) {
        long byHeap = machine.heapBytes() / HEAP_DIVISOR / RAFT_SEGMENT_BYTES_MIN;
        long byDirectMemory = (machine.directBytes() - CONNECTION_BYTES) / WRITE_BUFFER_BYTES;
        long byFiles = (machine.files() - FILES_BASE) / FILES_PER_REPLICA;
        return Math.clamp(Math.min(byHeap, Math.min(byDirectMemory, byFiles)), 1, Integer.MAX_VALUE);
    }
}

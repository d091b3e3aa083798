package io.flotilla.chaos.fault;

import java.util.EnumSet;
import java.util.Set;

/** The kinds of faults. */
public enum FaultId {
    KILL("N1", "SIGKILL, and a start after a while"),
    TERMINATE("N2", "SIGTERM, and a start after a while"),
    PAUSE("N3", "SIGSTOP, and SIGCONT after a while, once or repeatedly"),
    PARTITION("N4", "packets of a group of brokers are dropped in both directions"),
    PARTITION_ONE_WAY("N5", "packets are dropped in one direction"),
    PARTIAL_PARTITION("N6", "two brokers cannot reach each other, all others can; bridges and rings"),
    RESET("N7", "connections are reset, or stay half open"),
    SLOW_LINK("N8", "packets are delayed"),
    LOSSY_LINK("N9", "packets are lost or duplicated"),
    DAMAGED_LINK("N9", "bits are flipped in Raft messages"),
    NARROW_LINK("N10", "bandwidth is limited"),
    SWIZZLE("N11", "links stop one by one and heal in another order"),
    SLOW_DISK("N12", "fsync is slow"),
    FULL_DISK("N13", "no space is left"),
    IO_ERROR("N14", "disk I/O fails with EIO"),
    LYING_DISK("N15", "fsync does nothing and reports success"),
    TORN_WRITE("N16", "a write is torn, then the process dies"),
    POWER_LOSS("N17", "the process dies, and unsynced data is lost"),
    READ_ONLY_DISK("N18", "the file system turns read-only"),
    BIT_ROT("N19", "stored bytes change"),
    CLOCK("N20", "the wall clock jumps or runs at another speed"),
    MEMBERSHIP("N21", "replicas are moved, added and removed"),
    ROLLING_RESTART("N22", "brokers are restarted one by one"),
    TRANSFER_STORM("N23", "leadership is transferred repeatedly"),
    WIPE("N24", "a broker's data is gone"),
    METADATA_LOSS("N25", "the metadata group has no majority"),
    SCARCE_RESOURCES("N26", "CPU, memory or file descriptors are scarce"),
    CLIENT_FAULT("N27", "clients die, linger as zombies, flood, and send garbage"),
    FAILPOINT("N28", "a failpoint in the broker's code fails, waits or halts"),
    FROZEN_DISK("N29", "the file system is frozen, so that every write waits"),
    STUCK_THREAD("N30", "one thread of a pool never finishes its task"),
    FULL_HEAP("N31", "the heap is almost full"),
    DEAD_LISTENER("N32", "one listener is closed while the process runs"),
    RESTORE_ONE("N33", "a broker is restored from an older snapshot"),
    RESTORE_ALL("N34", "all brokers are restored from snapshots of different moments"),
    NEW_ADDRESSES("N35", "brokers restart at new addresses"),
    LOW_SPACE_CATCH_UP("N36", "a broker catches up on a disk that is 80 % full");

    private final String code;
    private final String description;

    FaultId(String code, String meaning) {
        this.code = code;
        this.description = meaning;
    }

    /** Returns the code, such as {@code N1}. Two forms of one fault share a code if no backend supports both. */
    public String code() {
        return code;
    }

    /** Returns the kinds that are not {@linkplain #isOptIn opt-in}. */
    public static Set<FaultId> defaults() {
        return EnumSet.range(KILL, FAILPOINT);
    }

    /** Returns whether a random plan has this fault only on request, and then alone in its episode. */
    public boolean isOptIn() {
        return !defaults().contains(this);
    }

    /** What happens, in a few words. */
    public String description() {
        return description;
    }
}

package io.flotilla.raftlog.compaction;

/**
 * An open-addressing hash table from a key to the ordinal of a record, like the {@code OffsetMap} of Kafka's log
 * cleaner. A slot takes 24 bytes. The table doubles when it is three quarters full.
 */
final class OffsetMap {
    static final long ABSENT = -1;

    private static final int SLOT_LONGS = 3;
    private static final int SLOTS_MIN = 16;

    private final long salt;
    private long[] slots = new long[SLOTS_MIN * SLOT_LONGS];
    private int size;

    OffsetMap(long salt) {
        this.salt = salt;
    }

    long get(KeyFingerprint key) {
        return slots[slotOf(key) + 2] - 1;
    }

    /** Stores a number of 0 or more and returns the previous one. */
    long put(KeyFingerprint key, long number) {
        if (isFull()) {
            grow();
        }
        int slot = slotOf(key);
        long before = slots[slot + 2] - 1;
        slots[slot] = key.high();
        slots[slot + 1] = key.low();
        slots[slot + 2] = number + 1;
        size += before == ABSENT ? 1 : 0;
        return before;
    }

    /** Returns the bytes that the table takes after the next {@link #put}. */
    long bytes() {
        return (isFull() ? 2L : 1L) * slots.length * Long.BYTES;
    }

    private boolean isFull() {
        return size >= slots.length / 4;
    }

    private int slotOf(KeyFingerprint key) {
        int mask = slots.length / SLOT_LONGS - 1;
        for (int tried = (int) key.hash(salt); ; tried++) { // some slot is always free
            int slot = (tried & mask) * SLOT_LONGS;
            if (slots[slot + 2] == 0 || (slots[slot] == key.high() && slots[slot + 1] == key.low())) {
                return slot;
            }
        }
    }

    private void grow() {
        long[] old = slots;
        slots = new long[2 * old.length];
        for (int slot = 0; slot < old.length; slot += SLOT_LONGS) {
            if (old[slot + 2] != 0) {
                System.arraycopy(old, slot, slots, slotOf(new KeyFingerprint(old[slot], old[slot + 1])), SLOT_LONGS);
            }
        }
    }
}

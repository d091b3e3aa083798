package io.flotilla.chaos.check.log;

import org.jspecify.annotations.Nullable;

/**
 * The sends that were invoked and have not completed, by process and operation. It is a hash table of primitive arrays,
 * because most events are sends.
 */
final class OpenSends {
    /** Receives a send that is still open. */
    interface Visitor {
        void accept(PartitionHistory partition, long value, long invokedNanos, int process);
    }

    private static final int OPERATION_BITS = 40;

    private long[] keys = new long[1 << 10];
    private long[] values = new long[1 << 10];
    private long[] floors = new long[1 << 10];
    private long[] times = new long[1 << 10];
    private @Nullable PartitionHistory[] partitions = new PartitionHistory[1 << 10];
    private int size;

    // The send that remove() found last.
    private long value;
    private long floor;
    private long invokedNanos;
    private @Nullable PartitionHistory partition;

    void put(int process, long op, PartitionHistory where, long sent, long floorThen, long nanos) {
        if (size * 2 >= keys.length) {
            grow();
        }
        insert(key(process, op), where, sent, floorThen, nanos);
    }

    /** Returns whether the send was open. If so, the accessors return its fields. */
    boolean remove(int process, long op) {
        long key = key(process, op);
        int slot = slot(key);
        while (partitions[slot] != null) {
            if (keys[slot] == key) {
                value = values[slot];
                floor = floors[slot];
                invokedNanos = times[slot];
                partition = partitions[slot];
                delete(slot);
                return true;
            }
            slot = slot + 1 & keys.length - 1;
        }
        return false;
    }

    long value() {
        return value;
    }

    long floor() {
        return floor;
    }

    long invokedNanos() {
        return invokedNanos;
    }

    PartitionHistory partition() {
        if (partition == null) {
            throw new IllegalStateException("no send was removed");
        }
        return partition;
    }

    int size() {
        return size;
    }

    void forEach(Visitor visitor) {
        for (int i = 0; i < keys.length; i++) {
            PartitionHistory where = partitions[i];
            if (where != null) {
                visitor.accept(where, values[i], times[i], (int) (keys[i] >>> OPERATION_BITS));
            }
        }
    }

    private static long key(int process, long op) {
        return (long) process << OPERATION_BITS | op;
    }

    private int slot(long key) {
        return (int) ((key * 0x9E3779B97F4A7C15L) >>> 32) & keys.length - 1;
    }

    private void insert(long key, PartitionHistory where, long sent, long floorThen, long nanos) {
        int slot = slot(key);
        while (partitions[slot] != null && keys[slot] != key) {
            slot = slot + 1 & keys.length - 1;
        }
        if (partitions[slot] == null) {
            size++;
        }
        keys[slot] = key;
        values[slot] = sent;
        floors[slot] = floorThen;
        times[slot] = nanos;
        partitions[slot] = where;
    }

    /** Shifts later entries back, so that no probe sequence ends early at the hole. */
    private void delete(int at) {
        int hole = at;
        int slot = at;
        while (true) {
            slot = slot + 1 & keys.length - 1;
            if (partitions[slot] == null) {
                break;
            }
            int home = slot(keys[slot]);
            boolean stays = hole <= slot ? (hole < home && home <= slot) : (hole < home || home <= slot);
            if (!stays) {
                keys[hole] = keys[slot];
                values[hole] = values[slot];
                floors[hole] = floors[slot];
                times[hole] = times[slot];
                partitions[hole] = partitions[slot];
                hole = slot;
            }
        }
        partitions[hole] = null;
        size--;
    }

    private void grow() {
        long[] oldKeys = keys;
        long[] oldValues = values;
        long[] oldFloors = floors;
        long[] oldTimes = times;
        @Nullable PartitionHistory[] oldPartitions = partitions;
        int capacity = 2 * keys.length;
        keys = new long[capacity];
        values = new long[capacity];
        floors = new long[capacity];
        times = new long[capacity];
        partitions = new PartitionHistory[capacity];
        size = 0;
        for (int i = 0; i < oldKeys.length; i++) {
            PartitionHistory where = oldPartitions[i];
            if (where != null) {
                insert(oldKeys[i], where, oldValues[i], oldFloors[i], oldTimes[i]);
            }
        }
    }
}

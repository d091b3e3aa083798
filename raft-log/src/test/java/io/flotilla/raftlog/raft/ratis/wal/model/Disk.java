package io.flotilla.raftlog.raft.ratis.wal.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A disk with its page cache.
 *
 * @param unsynced by address, and then in the order in which they were written
 */
record Disk(List<Block> durable, List<Write> unsynced) {
    record Write(int address, Block block) {}

    static Disk empty(int blocks) {
        return new Disk(Collections.nCopies(blocks, Block.Blank.EMPTY), List.of());
    }

    Block read(int address) {
        Block newest = durable.get(address);
        for (Write write : unsynced) {
            newest = write.address() == address ? write.block() : newest;
        }
        return newest;
    }

    Disk write(int address, Block block) {
        if (read(address).equals(block)) {
            return this;
        }
        List<Write> writes = new ArrayList<>(unsynced);
        writes.add(new Write(address, block));
        writes.sort(Comparator.comparingInt(Write::address));
        return new Disk(durable, List.copyOf(writes));
    }

    Disk sync(Scope.File file) {
        List<Block> blocks = new ArrayList<>(durable);
        List<Write> rest = new ArrayList<>();
        for (Write write : unsynced) {
            if (file.contains(write.address())) {
                blocks.set(write.address(), write.block());
            } else {
                rest.add(write);
            }
        }
        return new Disk(List.copyOf(blocks), List.copyOf(rest));
    }

    /** Returns the disks in which any subset of the unsynced writes has survived. */
    List<Disk> afterPowerLoss() {
        Set<List<Block>> outcomes = new LinkedHashSet<>(List.of(durable));
        for (Write write : unsynced) {
            for (List<Block> without : List.copyOf(outcomes)) {
                outcomes.add(Lists.with(without, write.address(), write.block()));
            }
        }
        return outcomes.stream().map(blocks -> new Disk(blocks, List.of())).toList();
    }
}

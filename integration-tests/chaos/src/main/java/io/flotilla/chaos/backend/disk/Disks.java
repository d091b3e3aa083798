package io.flotilla.chaos.backend.disk;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultRegistry;
import io.flotilla.chaos.fault.operator.OperatorFault;
import io.flotilla.cluster.UndoLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The brokers' disks, each with a file system of its own in a file of the run's directory. */
public final class Disks implements AutoCloseable {
    private static final int MEBIBYTES = 4096;

    private final LoopDisk.Kind kind;
    private final SortedMap<Integer, LoopDisk> disks = new TreeMap<>();

    public Disks(LoopDisk.Kind kind) {
        this.kind = kind;
    }

    /** Adds the faults of these disks. */
    public void register(FaultRegistry registry, FaultContext faultContext) {
        registry.put(FaultId.FULL_DISK, (spec, seed) -> new FullDisk(faultContext, this, spec, seed));
        registry.put(FaultId.POWER_LOSS, (spec, seed) -> new PowerLoss(faultContext, this, spec, seed));
        registry.put(FaultId.FROZEN_DISK, (spec, seed) -> new FrozenDisk(faultContext, this, spec, seed));
        registry.put(
                FaultId.LOW_SPACE_CATCH_UP,
                (spec, seed) -> new OperatorFault(faultContext, spec, seed, new LowSpaceCatchUp(faultContext, this)));
        if (kind == LoopDisk.Kind.EXT4) {
            registry.put(FaultId.READ_ONLY_DISK, (spec, seed) -> new ReadOnlyDisk(faultContext, this, spec, seed));
        } else {
            registry.exclude(FaultId.READ_ONLY_DISK, kind + " cannot be made read-only while files are open; use ext4");
        }
    }

    /** Makes a broker's disk and mounts it where its data is to be. */
    public void make(int node, Path directory, Path mountPoint, UndoLog undoLog) throws IOException {
        Path image = directory.resolve("disk-" + node + ".image");
        disks.put(node, LoopDisk.make(kind, image, mountPoint, MEBIBYTES, undoLog));
    }

    public LoopDisk of(int node) {
        LoopDisk disk = disks.get(node);
        if (disk == null) {
            throw new FaultException("broker " + node + " has no disk of its own, there are " + disks.keySet());
        }
        return disk;
    }

    List<LoopDisk> of(Collection<Integer> nodes) {
        return nodes.stream().map(this::of).toList();
    }

    /** Unmounts and deletes all that can be; what is left stands in the journal. */
    @Override
    public void close() {
        IOException left = null;
        for (LoopDisk disk : disks.values()) {
            try {
                disk.close();
            } catch (IOException busy) {
                left = busy;
            }
        }
        if (left != null) {
            throw new FaultException("a disk is still mounted; stop the processes that use it, and clean up", left);
        }
    }
}

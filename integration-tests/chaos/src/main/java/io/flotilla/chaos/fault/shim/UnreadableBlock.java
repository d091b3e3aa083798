package io.flotilla.chaos.fault.shim;

import io.flotilla.chaos.fault.shim.ShimRule.Action;
import io.flotilla.chaos.fault.shim.ShimRule.Call;
import java.nio.file.Path;

/** A block of a file whose reads fail with EIO for one broker, also across restarts, until this is closed. */
public final class UnreadableBlock implements AutoCloseable {
    /** As in {@code shim.h}. */
    public static final int BYTES = 4096;

    private final ShimControl control;
    private final int slot;

    /** @param position of the block's first byte */
    public UnreadableBlock(Shim shim, int broker, Path file, long position) {
        this.control = shim.control(broker);
        this.slot = control.add(ShimRule.always(Call.READ, Action.BLOCK, position, ShimRule.patternOf(file)));
    }

    /** Counts the reads that have failed. */
    public long failedReads() {
        return control.hits(slot);
    }

    @Override
    public void close() {
        control.remove(slot);
    }
}

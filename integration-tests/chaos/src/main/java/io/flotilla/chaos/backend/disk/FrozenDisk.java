package io.flotilla.chaos.backend.disk;

import io.flotilla.chaos.fault.Fault;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.journal.Journal;
import io.flotilla.chaos.fault.journal.ProcessIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * N29: freezes the targets' file systems, so that writes neither fail nor return. The brokers must keep running, and
 * recover by themselves afterwards.
 */
final class FrozenDisk implements Fault {
    private static final Duration PROOF_TIMEOUT = Duration.ofSeconds(10);

    private final FaultContext faultContext;
    private final Disks disks;
    private final FaultSpec spec;
    private final long seed;
    private final List<Long> journaled = new ArrayList<>();
    private List<Integer> victims = List.of();

    FrozenDisk(FaultContext faultContext, Disks disks, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.disks = disks;
        this.spec = spec;
        this.seed = seed;
        Parameters.of(spec).requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        victims = faultContext.roles().resolve(spec.target(), seed);
        for (LoopDisk disk : disks.of(victims)) {
            journaled.add(faultContext
                    .journal()
                    .add(Journal.FROZEN, List.of(disk.mountPoint().toString()), disk.thawCommand()));
            try {
                disk.freeze();
            } catch (IOException failure) {
                throw new FaultException("cannot freeze " + disk.mountPoint() + ": " + failure.getMessage(), failure);
            }
        }
        return victims;
    }

    @Override
    public String verify() {
        disks.of(victims).forEach(FrozenDisk::awaitBlockedWrite);
        return "writes to the disks of " + FaultContext.names(victims) + " wait in state D";
    }

    /** Another process writes, because a thread that waits for the disk would keep the harness from exiting. */
    private static void awaitBlockedWrite(LoopDisk disk) {
        try {
            Process writer = new ProcessBuilder("touch", disk.mountPoint().toString()).start();
            FaultContext.await(
                    PROOF_TIMEOUT,
                    "a write to " + disk.mountPoint() + " to block",
                    () -> ProcessIdentity.state(writer.pid()).equals(Optional.of('D')),
                    writer::toString);
        } catch (IOException failure) {
            throw new FaultException("cannot write to " + disk.mountPoint(), failure);
        }
    }

    @Override
    public void disarm() {
        for (LoopDisk disk : disks.of(victims)) {
            try {
                disk.thaw();
            } catch (IOException failure) {
                throw new FaultException("cannot thaw " + disk.mountPoint() + ": " + failure.getMessage(), failure);
            }
        }
        journaled.forEach(faultContext.journal()::done);
        journaled.clear();
    }
}

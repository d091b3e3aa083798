package io.flotilla.chaos.backend.disk;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import java.io.IOException;
import java.util.List;

/**
 * N18: the targets' file systems turn read-only under them, as ext4 does on an error of its own. Brokers may end by
 * themselves then, also those that another fault starts. At the end they are killed, have their disks back, and start.
 */
final class ReadOnlyDisk implements SlowRecoveryFault {
    private final FaultContext faultContext;
    private final Disks disks;
    private final FaultSpec spec;
    private final long seed;
    private List<Integer> victims = List.of();

    ReadOnlyDisk(FaultContext faultContext, Disks disks, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.disks = disks;
        this.spec = spec;
        this.seed = seed;
        Parameters.of(spec).requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        victims = faultContext.roles().resolve(spec.target(), seed);
        victims.forEach(faultContext::allowExit);
        for (LoopDisk disk : disks.of(victims)) {
            try {
                disk.turnReadOnly();
            } catch (IOException failure) {
                throw new FaultException("cannot make " + disk.mountPoint() + " read-only", failure);
            }
        }
        return victims;
    }

    @Override
    public String verify() {
        for (LoopDisk disk : disks.of(victims)) {
            if (!disk.isOff()) {
                throw new FaultException(disk.mountPoint() + " accepted a file though it is read-only");
            }
        }
        return "disks of " + FaultContext.names(victims) + " refuse writes";
    }

    @Override
    public void disarm() {
        faultContext.kill(victims);
        for (LoopDisk disk : disks.of(victims)) {
            try {
                disk.restore();
            } catch (IOException failure) {
                throw new FaultException("cannot mount " + disk.mountPoint() + " again", failure);
            }
        }
        victims.forEach(faultContext::forbidExit);
        faultContext.launch(victims);
    }

    @Override
    public void awaitRecovery() {
        faultContext.awaitReady(victims);
    }
}

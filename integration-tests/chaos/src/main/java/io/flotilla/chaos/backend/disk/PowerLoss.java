package io.flotilla.chaos.backend.disk;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * N17: the targets lose power at one time: all that was not synced is gone, and so are the processes. The disks are
 * mounted again at once, the brokers start at the end. A file that nobody synced is the canary.
 */
final class PowerLoss implements SlowRecoveryFault {
    private final FaultContext faultContext;
    private final Disks disks;
    private final FaultSpec spec;
    private final long seed;
    private final List<String> refusals = new ArrayList<>();
    private List<Integer> victims = List.of();
    private boolean restored = true;

    PowerLoss(FaultContext faultContext, Disks disks, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.disks = disks;
        this.spec = spec;
        this.seed = seed;
        Parameters.of(spec).requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        victims = faultContext.roles().resolve(spec.target(), seed);
        List<LoopDisk> affected = disks.of(victims);
        try (PowerSwitch power =
                PowerSwitch.arm(affected.stream().map(LoopDisk::mountPoint).toList())) {
            victims.stream().filter(faultContext.cluster()::isRunning).forEach(faultContext.cluster()::expectExit);
            for (LoopDisk disk : affected) {
                disk.writeCanary();
            }
            restored = false;
            power.cut();
        } catch (IOException failure) {
            throw new FaultException("cannot cut the power of " + FaultContext.names(victims), failure);
        } finally {
            faultContext.kill(victims);
        }
        for (LoopDisk disk : affected) {
            refusals.add(disk.isOff() ? "refused writes" : "accepted writes");
        }
        restore();
        return victims;
    }

    private void restore() {
        try {
            for (LoopDisk disk : disks.of(victims)) {
                disk.restore();
            }
            restored = true;
        } catch (IOException failure) {
            throw new FaultException("cannot mount the disks of " + FaultContext.names(victims) + " again", failure);
        }
    }

    @Override
    public String verify() {
        List<Integer> unharmed =
                victims.stream().filter(id -> disks.of(id).canarySurvived()).toList();
        if (!unharmed.isEmpty() || refusals.contains("accepted writes")) {
            throw new FaultException("the power of " + FaultContext.names(victims) + " was cut, but the disks "
                    + refusals + ", and unsynced data has survived on " + unharmed);
        }
        return "disks of " + FaultContext.names(victims) + " refused writes, and a file that was not synced is gone";
    }

    @Override
    public void disarm() {
        if (!restored) {
            faultContext.kill(victims);
            restore();
        }
        faultContext.launch(victims);
    }

    @Override
    public void awaitRecovery() {
        faultContext.awaitReady(victims);
    }
}

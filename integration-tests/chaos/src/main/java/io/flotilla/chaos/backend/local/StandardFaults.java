package io.flotilla.chaos.backend.local;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultRegistry;
import io.flotilla.chaos.fault.admin.ReplicaMoves;
import io.flotilla.chaos.fault.admin.TransferStorm;
import io.flotilla.chaos.fault.client.BadClients;
import io.flotilla.chaos.fault.data.BitRot;
import io.flotilla.chaos.fault.data.Wipe;
import io.flotilla.chaos.fault.operator.NewAddresses;
import io.flotilla.chaos.fault.operator.OperatorFault;
import io.flotilla.chaos.fault.operator.RestoreAll;
import io.flotilla.chaos.fault.operator.RestoreOne;
import io.flotilla.chaos.fault.process.Kill;
import io.flotilla.chaos.fault.process.MetadataLoss;
import io.flotilla.chaos.fault.process.Pause;
import io.flotilla.chaos.fault.process.RollingRestart;
import io.flotilla.chaos.fault.process.ScarceResources;
import io.flotilla.chaos.fault.process.Terminate;

/** The faults that every cluster of local processes supports. */
public final class StandardFaults {
    private StandardFaults() {}

    /** Adds them to a registry. */
    public static void register(FaultRegistry registry, FaultContext faultContext) {
        registry.put(FaultId.KILL, (spec, seed) -> new Kill(faultContext, spec, seed));
        registry.put(FaultId.TERMINATE, (spec, seed) -> new Terminate(faultContext, spec, seed));
        registry.put(FaultId.PAUSE, (spec, seed) -> new Pause(faultContext, spec, seed));
        registry.put(FaultId.BIT_ROT, (spec, seed) -> new BitRot(faultContext, spec, seed));
        registry.put(FaultId.MEMBERSHIP, (spec, seed) -> new ReplicaMoves(faultContext, spec, seed));
        registry.put(FaultId.ROLLING_RESTART, (spec, seed) -> new RollingRestart(faultContext, spec, seed));
        registry.put(FaultId.TRANSFER_STORM, (spec, seed) -> new TransferStorm(faultContext, spec, seed));
        registry.put(FaultId.WIPE, (spec, seed) -> new Wipe(faultContext, spec, seed));
        registry.put(FaultId.METADATA_LOSS, (spec, seed) -> new MetadataLoss(faultContext, spec, seed));
        registry.put(FaultId.SCARCE_RESOURCES, (spec, seed) -> new ScarceResources(faultContext, spec, seed));
        registry.put(FaultId.CLIENT_FAULT, (spec, seed) -> new BadClients(faultContext, spec, seed));
        registry.put(
                FaultId.RESTORE_ONE,
                (spec, seed) -> new OperatorFault(faultContext, spec, seed, new RestoreOne(faultContext)));
        registry.put(
                FaultId.RESTORE_ALL,
                (spec, seed) -> new OperatorFault(faultContext, spec, seed, new RestoreAll(faultContext, seed)));
        registry.put(
                FaultId.NEW_ADDRESSES,
                (spec, seed) -> new OperatorFault(faultContext, spec, seed, new NewAddresses(faultContext)));
    }
}

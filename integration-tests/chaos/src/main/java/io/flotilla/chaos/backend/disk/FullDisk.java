package io.flotilla.chaos.backend.disk;

import io.flotilla.chaos.fault.DiskFullRecovery;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * N13: fills the targets' disks until at most {@code leave.kib} KiB are free, 0 to 65,536. A broker whose metadata
 * replica ran out of space exits, possibly only after space is free again, and is restarted as an operator would. All
 * other brokers must recover by themselves.
 */
final class FullDisk implements SlowRecoveryFault {
    private static final int PROBE_BYTES = 1 << 20;
    private static final String PROBE = "probe";
    private static final int FILLS_MAX = 10;

    private final FaultContext faultContext;
    private final Disks disks;
    private final FaultSpec spec;
    private final long seed;
    private final long leaveBytes;
    private List<Integer> victims = List.of();

    FullDisk(FaultContext faultContext, Disks disks, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.disks = disks;
        this.spec = spec;
        this.seed = seed;
        Parameters parameters = Parameters.of(spec);
        this.leaveBytes = parameters.number("leave.kib", 0, 0, 64 << 10) << 10;
        parameters.requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        victims = faultContext.roles().resolve(spec.target(), seed);
        victims.forEach(faultContext::allowExit);
        // At the same time, since filling one disk to its last block takes more than a second.
        CompletableFuture<?>[] fills = disks.of(victims).stream()
                .map(disk ->
                        CompletableFuture.runAsync(() -> fill(disk), task -> new Thread(task, "fill-disk").start()))
                .toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(fills).join();
        } catch (CompletionException failure) {
            throw new FaultException(
                    "cannot fill the disks of " + FaultContext.names(victims) + ": " + failure.getMessage(), failure);
        }
        return victims;
    }

    private void fill(LoopDisk disk) {
        try {
            disk.fillUpTo(leaveBytes);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public String verify() {
        List<String> proofs = new ArrayList<>();
        for (LoopDisk disk : disks.of(victims)) {
            proofs.add(refusal(disk));
        }
        return String.join("; ", proofs);
    }

    /**
     * Returns the error for a file larger than the free space. Space that the broker frees meanwhile is filled again.
     */
    private String refusal(LoopDisk disk) {
        try {
            for (int attempt = 0; attempt < FILLS_MAX; attempt++) {
                Optional<String> refusal = refusalNow(disk);
                if (refusal.isPresent()) {
                    return disk.mountPoint() + " has " + disk.freeBytes() + " bytes left: " + refusal.get();
                }
                disk.fillUpTo(leaveBytes);
            }
        } catch (IOException failure) {
            throw new FaultException("cannot inspect " + disk.mountPoint(), failure);
        }
        throw new FaultException(disk.mountPoint() + " accepted a file " + FILLS_MAX + " times though it was full");
    }

    private Optional<String> refusalNow(LoopDisk disk) throws IOException {
        Path probe = disk.mountPoint().resolve(PROBE);
        try {
            Files.write(probe, new byte[Math.toIntExact(leaveBytes) + PROBE_BYTES]);
            return Optional.empty();
        } catch (IOException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    @Override
    public void disarm() {
        for (LoopDisk disk : disks.of(victims)) {
            try {
                disk.releaseSpace();
            } catch (IOException failure) {
                throw new FaultException("cannot empty " + disk.mountPoint(), failure);
            }
        }
        faultContext.launch(victims);
    }

    @Override
    public void awaitRecovery() {
        DiskFullRecovery.await(faultContext, victims);
    }
}

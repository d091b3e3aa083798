package io.flotilla.chaos.fault.data;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import io.flotilla.client.ReplicaRole;
import io.flotilla.cluster.DirectoryTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * N24: deletes the data of brokers and restarts them empty. More than a minority is wiped only with
 * {@code beyond=true}, which loses records. Recovery waits until the brokers have their replicas again.
 */
public final class Wipe implements SlowRecoveryFault {
    private static final Duration BACK_TIMEOUT = Duration.ofSeconds(90);
    private static final String DIRECTORY_ID = "directory.id=";

    private final FaultContext faultContext;
    private final FaultSpec spec;
    private final long seed;
    private final boolean beyond;
    /** The brokers' directory ids before the wipe. */
    private final Map<Integer, String> before = new LinkedHashMap<>();

    private final Map<Integer, Integer> replicasBefore = new LinkedHashMap<>();

    public Wipe(FaultContext faultContext, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.spec = spec;
        this.seed = seed;
        Parameters parameters = Parameters.of(spec);
        this.beyond = parameters.choice("beyond", "false", "true").equals("true");
        parameters.requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        List<Integer> victims = faultContext.roles().resolve(spec.target(), seed);
        faultContext.requireMinority(victims, beyond);
        for (int id : victims) {
            before.put(id, identity(id).orElse("none"));
            replicasBefore.put(id, faultContext.roles().replicas(id).size());
        }
        faultContext.kill(victims);
        try {
            for (int id : victims) {
                DirectoryTree.clear(faultContext.cluster().dataDirectory(id));
            }
        } catch (IOException failure) {
            throw new FaultException("cannot delete the data of " + FaultContext.names(victims), failure);
        }
        faultContext.start(victims);
        return victims;
    }

    @Override
    public String verify() {
        FaultContext.await(
                BACK_TIMEOUT,
                FaultContext.names(List.copyOf(before.keySet())) + " to create new data directories",
                () -> before.keySet().stream().allMatch(id -> identity(id).isPresent()),
                () -> "there are none");
        before.forEach((id, earlier) -> {
            if (identity(id).filter(earlier::equals).isPresent()) {
                throw new FaultException("the data directory of broker " + id + " is still " + earlier);
            }
        });
        return "other data directories: "
                + before.keySet().stream()
                        .map(id -> "broker " + id + " " + before.get(id) + " -> "
                                + identity(id).orElse("none"))
                        .toList();
    }

    /** The directory id; empty while there is none. */
    private Optional<String> identity(int id) {
        Path file = faultContext.cluster().dataDirectory(id).resolve("meta.properties");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith(DIRECTORY_ID))
                    .map(line -> line.substring(DIRECTORY_ID.length()))
                    .findFirst();
        } catch (IOException | UncheckedIOException beingMade) {
            return Optional.empty();
        }
    }

    @Override
    public void disarm() {
        faultContext.launch(before.keySet());
    }

    @Override
    public void awaitRecovery() {
        faultContext.awaitReady(before.keySet());
        if (!beyond) {
            FaultContext.await(
                    BACK_TIMEOUT,
                    FaultContext.names(List.copyOf(before.keySet())) + " to have their replicas again",
                    () -> before.keySet().stream().allMatch(this::isBack),
                    () -> "they have "
                            + before.keySet().stream()
                                    .map(id ->
                                            faultContext.roles().replicas(id).size() + " of " + replicasBefore.get(id))
                                    .toList());
        }
    }

    private boolean isBack(int id) {
        var replicas = faultContext.roles().replicas(id);
        return replicas.size() >= replicasBefore.getOrDefault(id, 0)
                && replicas.stream().noneMatch(replica -> replica.role() == ReplicaRole.FAILED);
    }
}

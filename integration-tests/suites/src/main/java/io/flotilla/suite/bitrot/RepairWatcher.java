package io.flotilla.suite.bitrot;

import io.flotilla.chaos.fault.data.Damage;
import io.flotilla.chaos.fault.data.StorageUnit;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.LogTail;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.bitrot.ReplicaComparison.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Watches the damaged broker during one round until it is healthy again, and determines the outcome of each damage. */
final class RepairWatcher {
    /** All damage of a round must be found and repaired within this time. */
    private static final Duration REPAIR_TIMEOUT = Duration.ofSeconds(60);
    /** Once all replicas are healthy, damage that remains on disk must be detected within this time. */
    private static final Duration DETECTION_TIMEOUT = Duration.ofSeconds(5);
    /** Matches Flotilla's own warnings and errors. Ratis logs elections to the same file. */
    private static final Pattern WARNING = Pattern.compile("^\\S+ (WARN|ERROR) +\\[[^]]*] i\\.f\\..*");

    private final ReplicaComparison replicaComparison;
    private final Path data;
    private final List<LogTail> logs;
    private final Set<String> quarantinedBefore;
    private final Set<String> warnings = new HashSet<>();
    private SortedMap<Integer, State> states = new TreeMap<>();

    /** Ignores what the logs and the quarantine already contain, which belongs to earlier rounds. */
    RepairWatcher(ProcessCluster cluster, int victim, ReplicaComparison replicaComparison) throws IOException {
        this.replicaComparison = replicaComparison;
        this.data = cluster.dataDirectory(victim);
        this.logs = cluster.brokerIds().stream()
                .map(id -> cluster.log(id).tailFromNow())
                .toList();
        this.quarantinedBefore = quarantined();
    }

    /** Waits until all replicas are healthy and no harmful damage remains, or a timeout expires. */
    void await(List<Damage> damages) {
        Map<Integer, Long> ends = replicaComparison.ends();
        long beganNanos = System.nanoTime();
        long[] soundNanos = {0};
        Awaiting.until(
                REPAIR_TIMEOUT.multipliedBy(2), // the condition below applies the real timeout
                "a verdict",
                () -> {
                    states = replicaComparison.compare(ends, false);
                    long now = System.nanoTime();
                    if (unhealthy().isEmpty()) {
                        soundNanos[0] = soundNanos[0] == 0 ? now : soundNanos[0];
                        return damages.stream().noneMatch(Damage::matters)
                                || now - soundNanos[0] > DETECTION_TIMEOUT.toNanos();
                    }
                    soundNanos[0] = 0;
                    return now - beganNanos > REPAIR_TIMEOUT.toNanos();
                },
                () -> states.toString());
        if (!unhealthy().isEmpty()) {
            states = replicaComparison.compare(ends, true);
        }
    }

    /** Returns the replicas that were unhealthy at the last check, by partition. */
    SortedMap<Integer, State> unhealthy() {
        SortedMap<Integer, State> unsound = new TreeMap<>(states);
        unsound.values().removeIf(state -> state == State.SOUND);
        return unsound;
    }

    /** Returns the outcome of a damage as of the last check. */
    DamageOutcome outcomeOf(Damage damage) throws IOException {
        DamageOutcome outcome = outcomeIn(damage.unit());
        return outcome.isHealthy() ? outcomeOfHealthy(damage) : outcome;
    }

    /** Returns the outcome of a damage that may remain on disk, as of the last check. */
    DamageOutcome outcomeIn(StorageUnit storageUnit) throws IOException {
        OptionalInt partition = storageUnit.partition();
        State state = partition.isPresent()
                ? states.getOrDefault(partition.getAsInt(), State.CLOSED)
                : states.values().stream().max(State::compareTo).orElse(State.CLOSED);
        return switch (state) {
            case CLOSED -> DamageOutcome.STOPPED;
            case DIFFERENT -> DamageOutcome.UNNOTICED;
            case SOUND -> evidence(storageUnit).isEmpty() ? DamageOutcome.PADDING : DamageOutcome.REPAIRED;
        };
    }

    private DamageOutcome outcomeOfHealthy(Damage damage) throws IOException {
        boolean reported = !evidence(damage.unit()).isEmpty();
        if (!damage.remains() || (damage.isLossOfNumberedFile() && reported)) {
            return reported ? DamageOutcome.REPAIRED : DamageOutcome.REWRITTEN;
        }
        return damage.isHarmless() ? DamageOutcome.PADDING : DamageOutcome.UNNOTICED;
    }

    /** Returns this round's log lines and quarantined files that name a unit. */
    List<String> evidence(StorageUnit storageUnit) throws IOException {
        logs.forEach(log ->
                log.newLines().stream().filter(WARNING.asMatchPredicate()).forEach(warnings::add));
        Set<String> found = quarantined();
        found.removeAll(quarantinedBefore);
        found.addAll(warnings);
        return found.stream().filter(storageUnit::isNamedIn).sorted().toList();
    }

    private Set<String> quarantined() throws IOException {
        Set<String> names = new HashSet<>();
        for (Path quarantine : List.of(data.resolve("quarantine"), data.resolve("raft/quarantine"))) {
            if (Files.exists(quarantine)) {
                try (Stream<Path> walk = Files.walk(quarantine)) {
                    walk.map(Path::toString).forEach(names::add);
                }
            }
        }
        return names;
    }
}

package io.flotilla.suite.differential;

import io.flotilla.suite.differential.IntendedDifferences.Kind;
import io.flotilla.suite.differential.wire.Exchange;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Sorts the differences of a run into intended ones and faults, and saves the responses for inspection. */
final class Report {
    private final IntendedDifferences intended = IntendedDifferences.read();
    private final List<String> faults = new ArrayList<>();
    private final Map<Kind, Integer> intendedCounts = new EnumMap<>(Kind.class);
    private final Set<String> requestedApis = new HashSet<>();
    private int requests;
    private int fields;

    /** Compares one scenario, and writes its responses and all its differences to files in the directory. */
    void add(DifferentialRun.Recorded recorded, Path directory) throws IOException {
        String name = recorded.kafka().name();
        List<Exchange> kafka = recorded.kafka().exchanges();
        List<Exchange> flotilla = recorded.flotilla().exchanges();
        write(directory.resolve(name + ".kafka.txt"), kafka);
        write(directory.resolve(name + ".flotilla.txt"), flotilla);

        List<String> failures = Stream.concat(
                        recorded.kafka().failures().stream().map(failure -> name + " failed on Kafka: " + failure),
                        recorded.flotilla().failures().stream()
                                .map(failure -> name + " failed on Flotilla: " + failure))
                .toList();
        faults.addAll(failures);
        int completed = Math.min(kafka.size(), flotilla.size());
        Comparison comparison = failures.isEmpty()
                ? new Comparison(kafka, flotilla)
                : new Comparison(kafka.subList(0, completed), flotilla.subList(0, completed));
        write(directory.resolve(name + ".differences.txt"), comparison.differences());
        for (Difference difference : comparison.differences()) {
            intended.kindOf(difference)
                    .ifPresentOrElse(
                            kind -> intendedCounts.merge(kind, 1, Integer::sum),
                            () -> faults.add(name + " differs: " + difference));
        }
        requests += completed;
        fields += comparison.fields();
        kafka.forEach(exchange -> requestedApis.add(exchange.request().split(":")[0]));
    }

    /** Checks what only a run of all scenarios can show: obsolete intended differences, and APIs without a scenario. */
    void checkCompleteness(Set<ApiMessageType> offered) {
        intended.unused().forEach(line -> faults.add("this difference no longer occurs; remove its line: " + line));
        offered.stream()
                .map(type -> type.name)
                .filter(api -> !requestedApis.contains(api))
                .sorted()
                .forEach(api -> faults.add("Flotilla offers " + api + ", but no scenario requests it"));
    }

    /** Returns an empty list if the run passed. */
    List<String> faults() {
        return faults;
    }

    String summary() {
        return "requests=" + requests + " fields=" + fields + " harmless="
                + intendedCounts.getOrDefault(Kind.HARMLESS, 0) + " documented="
                + intendedCounts.getOrDefault(Kind.DOCUMENTED, 0) + " faults=" + faults.size();
    }

    private static void write(Path file, List<?> lines) throws IOException {
        Files.write(file, lines.stream().map(Object::toString).toList());
    }
}

package io.flotilla.chaos.check.availability;

import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The cause of a finding of the doctor, and the broker that it concerns. */
public record DoctorFinding(String cause, OptionalInt brokerId) {
    private static final Pattern JSON = Pattern.compile("\"cause\":\"(\\w+)\"(?:.*\"broker\":(\\d+))?");
    private static final Pattern TEXT = Pattern.compile("([a-z_]+)(?:@(\\d+))?");

    /** Shortens the output of {@code doctor -o jsonl} to the form of a history: {@code broker_down@2,majority_down}. */
    public static String summarize(String jsonLines) {
        return JSON.matcher(jsonLines)
                .results()
                .map(found -> found.group(1) + (found.group(2) == null ? "" : "@" + found.group(2)))
                .distinct()
                .collect(Collectors.joining(","));
    }

    /** Parses a summary. The whole output that older histories have yields no findings. */
    static List<DoctorFinding> parse(String summary) {
        return Arrays.stream(summary.split(",", -1))
                .map(TEXT::matcher)
                .filter(Matcher::matches)
                .map(found -> new DoctorFinding(
                        found.group(1),
                        found.group(2) == null
                                ? OptionalInt.empty()
                                : OptionalInt.of(Integer.parseInt(found.group(2)))))
                .toList();
    }

    @Override
    public String toString() {
        return cause + (brokerId.isPresent() ? "@" + brokerId.getAsInt() : "");
    }
}

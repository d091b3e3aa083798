package io.flotilla.broker.health;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of a health check.
 *
 * @param problems empty if the broker is healthy
 * @param warnings problems that do not fail this check
 */
public record HealthReport(List<Problem> problems, List<Problem> warnings) {
    /** The most problems that {@link #toJson} lists. */
    public static final int PROBLEMS_LISTED_MAX = 100;

    public static final HealthReport GOOD = new HealthReport(List.of());

    private static final int FIRST_PRINTABLE = 0x20;

    public HealthReport {
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
    }

    public HealthReport(List<Problem> problems) {
        this(problems, List.of());
    }

    public boolean isGood() {
        return problems.isEmpty();
    }

    /**
     * {@code {"status":"ok"}}, or {@code {"status":"not ok","problems":[{"subject":"…","reason":"…"}],"untold":0}}.
     * Either may end with {@code "warnings"}, in the form of the problems.
     */
    public String toJson() {
        return toJson(PROBLEMS_LISTED_MAX);
    }

    /** Lists at most this many problems, and counts the others. */
    public String toJson(int listedMax) {
        String status = isGood()
                ? "\"ok\""
                : "\"not ok\",\"problems\":" + toJson(problems, listedMax) + ",\"untold\":"
                        + Math.max(0, problems.size() - listedMax);
        return "{\"status\":" + status + (warnings.isEmpty() ? "" : ",\"warnings\":" + toJson(warnings, listedMax))
                + "}\n";
    }

    private static String toJson(List<Problem> problems, int listedMax) {
        return problems.stream()
                .limit(listedMax)
                .map(problem ->
                        "{\"subject\":" + quoted(problem.subject()) + ",\"reason\":" + quoted(problem.reason()) + "}")
                .collect(Collectors.joining(",", "[", "]"));
    }

    private static String quoted(String text) {
        StringBuilder json = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                json.append('\\').append(c);
            } else if (c < FIRST_PRINTABLE) {
                json.append(String.format("\\u%04x", (int) c));
            } else {
                json.append(c);
            }
        }
        return json.append('"').toString();
    }
}

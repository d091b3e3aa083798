package io.flotilla.broker.health;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of a health check.
 *
 * @param problems empty if the broker is healthy
 */
public record HealthReport(List<Problem> problems) {
    /** The most problems that {@link #toJson} lists. */
    public static final int PROBLEMS_LISTED_MAX = 100;

    public static final HealthReport GOOD = new HealthReport(List.of());

    private static final int FIRST_PRINTABLE = 0x20;

    public HealthReport {
        problems = List.copyOf(problems);
    }

    public boolean isGood() {
        return problems.isEmpty();
    }

    /**
     * {@code {"status":"ok"}}, or {@code {"status":"not ok","problems":[{"subject":"…","reason":"…"}],"untold":0}}.
     */
    public String toJson() {
        return toJson(PROBLEMS_LISTED_MAX);
    }

    /** Lists at most this many problems, and counts the others. */
    public String toJson(int listedMax) {
        if (isGood()) {
            return "{\"status\":\"ok\"}\n";
        }
        String listed = problems.stream()
                .limit(listedMax)
                .map(problem ->
                        "{\"subject\":" + quoted(problem.subject()) + ",\"reason\":" + quoted(problem.reason()) + "}")
                .collect(Collectors.joining(","));
        return "{\"status\":\"not ok\",\"problems\":[" + listed + "],\"untold\":"
                + Math.max(0, problems.size() - listedMax) + "}\n";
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

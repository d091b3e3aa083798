package io.flotilla.cli.diagnosis;

import java.util.List;

/**
 * One problem of a cluster. Its sentences contain names as users chose them, so escape them for display.
 *
 * @param evidence the observations from which it follows
 * @param command the command that helps, or that shows more; safe to paste into a shell
 */
public record Finding(
        Cause cause, Subject subject, String summary, List<String> evidence, String remedy, String command) {
    public Finding {
        evidence = List.copyOf(evidence);
    }
}

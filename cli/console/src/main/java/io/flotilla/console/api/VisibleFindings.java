package io.flotilla.console.api;

import io.flotilla.cli.diagnosis.Cause;
import io.flotilla.cli.diagnosis.Finding;
import io.flotilla.cli.diagnosis.Subject;
import io.flotilla.console.login.Visibility;
import io.flotilla.console.monitor.Snapshot;
import java.util.List;
import java.util.function.Predicate;

/**
 * The first findings that a viewer may see.
 *
 * @param omitted the number of further ones
 */
record VisibleFindings(List<Shown> shown, int omitted) {
    static final int SHOWN_MAX = 20;

    /** A finding with its severity. */
    record Shown(Cause.Severity severity, Finding finding) {}

    /** @param relevant selects the findings of a page */
    static VisibleFindings of(Snapshot snapshot, Visibility visibility, Predicate<Subject> relevant) {
        List<Finding> candidates = snapshot.findings().stream()
                .filter(finding -> relevant.test(finding.subject()) && isVisible(finding.subject(), visibility))
                .toList();
        List<Shown> shown = candidates.stream()
                .limit(SHOWN_MAX)
                .filter(finding -> finding.subject()
                        .transactionalId()
                        .map(visibility::transaction)
                        .orElse(true)) // one request each
                .map(finding -> new Shown(finding.cause().severity(), finding))
                .toList();
        return new VisibleFindings(shown, Math.max(0, candidates.size() - SHOWN_MAX));
    }

    /** Brokers report the names of all topics and groups to whoever may describe the cluster. */
    static boolean isVisible(Subject subject, Visibility visibility) {
        if (subject.group().isEmpty()) {
            return visibility.cluster();
        }
        return visibility.groups().test(subject.group().get())
                && subject.partition()
                        .map(partition -> visibility.topics().test(partition.topic()))
                        .orElse(true);
    }
}

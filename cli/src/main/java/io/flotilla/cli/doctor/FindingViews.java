package io.flotilla.cli.doctor;

import io.flotilla.cli.diagnosis.ClusterSample;
import io.flotilla.cli.diagnosis.Finding;
import io.flotilla.cli.diagnosis.Subject;
import io.flotilla.cli.output.Escaping;
import io.flotilla.cli.output.View;
import io.flotilla.client.TopicDescription;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** How findings are printed. */
final class FindingViews {
    /** It has no columns, because a person gets the {@link #report}. */
    static final View<Finding> FINDING =
            View.plain("Finding", finding -> word(finding.cause()), FindingViews::fields, List.of());

    private FindingViews() {}

    /** Returns a paragraph for each finding, and a line that says what was checked. */
    static String report(List<Finding> findings, ClusterSample sample) {
        List<String> lines = new ArrayList<>();
        for (Finding finding : findings) {
            lines.add(word(finding.cause().severity()) + ": " + finding.summary());
            finding.evidence().forEach(evidence -> lines.add("  why: " + evidence));
            lines.add("  try: " + finding.remedy());
            lines.add("       " + finding.command());
            lines.add("");
        }
        lines.add("findings: %d; checked brokers: %d, partitions: %d, consumer groups: %d"
                .formatted(
                        findings.size(),
                        sample.brokers().size(),
                        sample.topics().last().orElse(List.of()).stream()
                                .mapToInt(TopicDescription::partitionCount)
                                .sum(),
                        sample.groups().current().orElse(List.of()).size()));
        return lines.stream().map(Escaping::printable).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Object> fields(Finding finding) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("cause", word(finding.cause()));
        fields.put("severity", word(finding.cause().severity()));
        fields.put("summary", finding.summary());
        fields.put("evidence", finding.evidence());
        fields.put("remedy", finding.remedy());
        fields.put("command", finding.command());
        Subject subject = finding.subject();
        subject.brokerId().ifPresent(id -> fields.put("broker", id));
        subject.partition().ifPresent(partition -> {
            fields.put("topic", partition.topic());
            fields.put("partition", partition.partition());
        });
        subject.offset().ifPresent(offset -> fields.put("offset", offset));
        subject.group().ifPresent(group -> fields.put("group", group));
        subject.transactionalId().ifPresent(id -> fields.put("transactionalId", id));
        return fields;
    }
}

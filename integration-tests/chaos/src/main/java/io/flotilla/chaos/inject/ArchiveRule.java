package io.flotilla.chaos.inject;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The Byteman rules of the suite {@code archive}. Each has a script with its name, which says what it does. */
public enum ArchiveRule {
    UNSENT_SEGMENT,
    LATE_CAPTURE,
    CROSSING_MARKER,
    SWEPT_OBJECTS,
    SERVED_ABORTS,
    WAKES;

    private String ruleName() {
        return "archive-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String script() {
        return ruleName() + ".btm";
    }

    /** @param directory receives the scripts and their hits; its path must not have a space */
    public static List<String> jvmFlags(Path directory, List<ArchiveRule> rules) {
        return BytemanAgent.flags(
                directory, rules.stream().map(ArchiveRule::script).toList());
    }

    /** @param directory given to {@link #jvmFlags} */
    public long hits(Path directory) throws IOException {
        return new RuleHits(BytemanAgent.hits(directory)).all().getOrDefault(ruleName(), 0L);
    }
}

package io.flotilla.mirror;

import io.flotilla.mirror.sync.NameFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options that say whose committed offsets are copied. */
final class GroupOptions {
    @Option(
            names = "--groups",
            paramLabel = "REGEX",
            description = "The groups whose offsets to copy. The default is all. May be repeated.")
    private List<Pattern> groups = new ArrayList<>();

    @Option(
            names = "--exclude-groups",
            paramLabel = "REGEX",
            description = "Groups whose offsets not to copy. May be repeated.")
    private List<Pattern> excludedGroups = new ArrayList<>();

    NameFilter filter() {
        return new NameFilter(groups, excludedGroups);
    }
}

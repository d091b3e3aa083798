package io.flotilla.mirror;

import io.flotilla.mirror.sync.NameFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options that say what is mirrored. */
final class SelectionOptions {
    @Option(
            names = "--topics",
            paramLabel = "REGEX",
            description = "The topics to copy. The default is all whose names do not begin with __. May be repeated.")
    private List<Pattern> topics = new ArrayList<>();

    @Option(names = "--exclude-topics", paramLabel = "REGEX", description = "Topics not to copy. May be repeated.")
    private List<Pattern> excludedTopics = new ArrayList<>();

    @Option(names = "--no-acls", description = "Do not copy ACLs.")
    private boolean noAcls;

    @Option(
            names = {"-r", "--replication-factor"},
            paramLabel = "N",
            description = "The replication factor of new topics. The default is that of the brokers.")
    private int replicationFactor;

    NameFilter topics() {
        return new NameFilter(topics, excludedTopics);
    }

    boolean copiesAcls() {
        return !noAcls;
    }

    int replicationFactor() {
        return replicationFactor;
    }
}

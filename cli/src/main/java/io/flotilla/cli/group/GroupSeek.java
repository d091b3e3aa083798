package io.flotilla.cli.group;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.PartitionNumberConverter;
import io.flotilla.cli.argument.StartPositionConverter;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.Confirmation;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.group.GroupViews.OffsetChange;
import io.flotilla.client.AccessOperation;
import io.flotilla.client.AccessResource;
import io.flotilla.client.Admin;
import io.flotilla.client.GroupDescription;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "seek",
        description = "Reset the committed offsets of a consumer group that has no members. Applies to all"
                + " partitions with a committed offset, or to the topics given with --topic.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla group seek billing --to beginning --dry-run",
            "  flotilla group seek billing --to 2026-11-01T00:00:00Z --topic orders --yes",
            "  flotilla group seek billing --to 1500 --topic orders --partition 0 --yes",
            "  flotilla group seek billing --shift -100 --yes"
        })
final class GroupSeek extends ClusterCommand {

    @Parameters(paramLabel = "GROUP", description = "The group. With --topic, it is created if it does not exist.")
    private String group;

    @ArgGroup(multiplicity = "1")
    private Target target = new Target();

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description = "Reset all partitions of this topic; may be repeated.")
    private Set<String> topics = new TreeSet<>();

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "NUMBER",
            converter = PartitionNumberConverter.class,
            description = "Reset only this partition of the topic; may be repeated.")
    private Set<Integer> partitions = new TreeSet<>();

    @Mixin
    private Confirmation confirmation;

    GroupSeek(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    /** The target position: either absolute or relative. */
    private static final class Target {
        @Option(
                names = "--to",
                paramLabel = "POSITION",
                converter = StartPositionConverter.class,
                description =
                        "The new position: earliest, latest, an offset, or a time such as '2026-12-22 10:00' (UTC) or"
                                + " '1h ago'.")
        private @Nullable Position to;

        @Option(
                names = "--shift",
                paramLabel = "RECORDS",
                description =
                        "Move forward by this many records, or back if negative, but not past either end of the log.")
        private @Nullable Long shift;
    }

    @Override
    public String task() {
        return "seek group " + group;
    }

    @Override
    protected void checkArguments() {
        confirmation.checkRequiringYes(this, "seeking group " + group);
        if (!partitions.isEmpty() && topics.size() != 1) {
            throw usageError("--partition needs exactly one --topic");
        }
    }

    @Override
    protected ExitCode run(ClusterClient cluster) throws IOException {
        Admin admin = cluster.admin();
        int members = requireGroup(admin);
        List<OffsetChange> moves = moves(admin);
        if (moves.isEmpty()) {
            throw new CommandFailed(new Failure(
                    "cannot " + task(),
                    "group " + group + " has committed nothing there",
                    "name its topics with --topic TOPIC, and where to begin with --to POSITION",
                    ExitCode.NOT_FOUND));
        }
        confirmation.checkPermission(this, admin, AccessOperation.READ, AccessResource.group(group));
        moves.stream()
                .map(move -> AccessResource.topic(move.partition().topic()))
                .distinct()
                .forEach(topic -> confirmation.checkPermission(this, admin, AccessOperation.READ, topic));
        if (confirmation.confirm(this, GroupViews.MOVE, () -> moves, "Set these offsets of group " + group + "?")) {
            Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
            moves.forEach(move -> offsets.put(move.partition(), move.to()));
            admin.groups().reset(group, offsets);
            printer().list(GroupViews.MOVE, moves);
        } else {
            requireEmpty(members); // after the plan, which is useful before the members are stopped
        }
        return ExitCode.OK;
    }

    /**
     * With {@code --topic}, offsets may be set for a group that does not exist yet. A message says so, which exposes a
     * typo in the name.
     *
     * @return the number of members
     */
    private int requireGroup(Admin admin) {
        Optional<GroupDescription> found = describe(admin);
        int hidden = found.map(GroupDescription::hiddenPartitionCount).orElse(0);
        if (hidden > 0 && topics.isEmpty()) {
            throw new CommandFailed(new Failure(
                    "cannot " + task(),
                    "you lack the Describe permission on the topics of " + hidden + " of its partitions",
                    "name the topics to seek with --topic TOPIC, or ask an administrator for `flotilla acl grant USER"
                            + " --consume TOPIC` on the others",
                    ExitCode.NOT_AUTHORIZED));
        }
        int members = found.map(known -> known.members().size()).orElse(0);
        if (!confirmation.isDryRun()) {
            requireEmpty(members);
        }
        if (found.isEmpty()) {
            report("group " + group + " is new: its first member will begin there");
        }
        return members;
    }

    private void requireEmpty(int members) {
        if (members > 0) {
            throw new Refused(ErrorCode.GROUP_NOT_EMPTY, "group '" + group + "' has " + members + " members");
        }
    }

    /** Returns empty for a new group. The list of groups cannot tell that from a group that the user may not describe. */
    private Optional<GroupDescription> describe(Admin admin) {
        try {
            return Optional.of(admin.groups().describe(group));
        } catch (LogException refused) {
            if (refused.code() != ErrorCode.UNKNOWN_GROUP || topics.isEmpty()) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    private void report(String text) {
        terminal().err().print(text + "\n");
        terminal().err().flush();
    }

    private List<OffsetChange> moves(Admin admin) {
        SeekPlan plan = new SeekPlan(admin, task(), admin.groups().committed(group));
        SortedSet<TopicPartition> scope = plan.scope(topics, partitions);
        Long shift = target.shift;
        Position to = target.to;
        if (shift != null) {
            return plan.shifted(scope, shift);
        }
        return to == null ? List.of() : plan.to(scope, to);
    }
}

package io.flotilla.cli.diagnosis;

import io.flotilla.cli.output.DurationFormat;
import io.flotilla.cli.output.Escaping;
import io.flotilla.client.GroupDescription;
import io.flotilla.client.GroupMemberDescription;
import io.flotilla.client.GroupState;
import io.flotilla.client.OpenTransaction;
import io.flotilla.client.RecentGroupLag;
import io.flotilla.client.RecentGroupLag.Stall;
import io.flotilla.client.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds why a consumer group does not advance. */
final class GroupChecks {
    private final String name;
    private final Optional<GroupDescription> description;

    private GroupChecks(String name, Optional<GroupDescription> description) {
        this.name = name;
        this.description = description;
    }

    /** @param description adds the names of members and transactions to the evidence */
    static List<Finding> of(RecentGroupLag group, Optional<GroupDescription> description, Duration stuckAfter) {
        GroupChecks checks = new GroupChecks(group.summary().group(), description);
        Optional<Duration> rebalancing = group.rebalancingFor()
                .filter(time ->
                        time.compareTo(stuckAfter) >= 0 && group.summary().state() == GroupState.RECONCILING);
        List<Finding> findings = new ArrayList<>();
        rebalancing.map(checks::rebalanceStuck).ifPresent(findings::add);
        for (Stall stall :
                group.topics().stream().flatMap(topic -> topic.stall().stream()).toList()) {
            if (stall.isBelowLogStart()) {
                findings.add(checks.behindRetention(stall));
            } else if (stall.duration().compareTo(stuckAfter) >= 0 && rebalancing.isEmpty()) {
                checks.stalled(stall, group.summary().memberCount() > 0).ifPresent(findings::add);
            }
        }
        return findings;
    }

    private Optional<Finding> stalled(Stall stall, boolean hasMembers) {
        if (stall.behindTransaction()) {
            return Optional.of(waitsForTransaction(stall));
        }
        if (hasMembers) {
            return Optional.of(consumerStuck(stall));
        }
        // A group that has stopped before the end of a topic that nobody writes falls no further behind.
        return stall.appendedRecords() > 0 ? Optional.of(withoutMembers(stall)) : Optional.empty();
    }

    private Finding rebalanceStuck(Duration time) {
        List<String> evidence =
                new ArrayList<>(List.of("It has been rebalancing for " + DurationFormat.text(time) + "."));
        description.flatMap(GroupDescription::pendingRebalance).ifPresent(pending -> {
            evidence.add("The reason was: " + pending.reason());
            members()
                    .filter(member -> pending.waitingFor().contains(member.memberId()))
                    .limit(3)
                    .forEach(member -> evidence.add("It waits for " + describe(member)
                            + (member.revoked().isEmpty()
                                    ? " to rejoin."
                                    : " to release " + Phrases.some(member.revoked()) + ".")));
        });
        return new Finding(
                Cause.REBALANCE_STUCK,
                Subject.group(name),
                "Group " + name + " is stuck in a rebalance.",
                evidence,
                "A member takes part in a rebalance when it polls. Take a thread dump of the member that the group waits for, and restart it.",
                "flotilla group show " + Escaping.shellQuoted(name));
    }

    private Finding consumerStuck(Stall stall) {
        TopicPartition partition = stall.partition();
        long offset = stall.committedOffset().orElse(stall.logStartOffset());
        List<String> evidence = new ArrayList<>(List.of(progress(stall)));
        members()
                .filter(member -> member.partitions().contains(partition))
                .forEach(member -> evidence.add("The partition is assigned to " + describe(member) + "."));
        return new Finding(
                Cause.CONSUMER_STUCK,
                Subject.group(name).in(partition).at(offset),
                "Group " + name + " is stuck at offset " + offset + " of " + partition + ".",
                evidence,
                "Its member hangs or fails on this record or one soon after it, or does not commit. Fix the application, or stop the group and seek past the record.",
                "flotilla consume " + partition.topic() + " --partition " + partition.partition() + " --from " + offset
                        + " --count 1 -o json");
    }

    private Finding waitsForTransaction(Stall stall) {
        Optional<OpenTransaction> open = description.stream()
                .flatMap(group -> group.partitions().stream())
                .filter(partition -> partition.partition().equals(stall.partition()))
                .flatMap(partition -> partition.openTransaction().stream())
                .findFirst();
        String evidence = open.map(known -> known.id()
                                .map(id -> "Transaction " + id)
                                .orElse("A transaction of producer " + known.producerId())
                        + " has been open since offset " + known.firstOffset() + ", for "
                        + DurationFormat.text(known.openFor()) + ".")
                .orElse("One transaction has been open in the partition for all that time.");
        return new Finding(
                Cause.GROUP_WAITS_FOR_TRANSACTION,
                Subject.group(name).in(stall.partition()),
                "Group " + name + " waits for a transaction in " + stall.partition() + ".",
                List.of(progress(stall), evidence),
                "Readers of committed records cannot pass an open transaction. Restart its producer, or abort it.",
                "flotilla transaction list");
    }

    private Finding withoutMembers(Stall stall) {
        return new Finding(
                Cause.GROUP_WITHOUT_MEMBERS,
                Subject.group(name).in(stall.partition()),
                "Group " + name + " has no members, and falls behind in "
                        + stall.partition().topic() + ".",
                List.of(progress(stall)),
                "Start its consumers. If the group is no longer used, delete it.",
                "flotilla group delete " + Escaping.shellQuoted(name) + " --dry-run");
    }

    private Finding behindRetention(Stall stall) {
        long committed = stall.committedOffset().orElseThrow();
        return new Finding(
                Cause.OFFSET_BEHIND_RETENTION,
                Subject.group(name).in(stall.partition()),
                "Records of " + stall.partition() + " were deleted before group " + name + " had processed them.",
                List.of("Its committed offset is " + committed + ", and the log starts at " + stall.logStartOffset()
                        + ": it has missed up to " + Phrases.count(stall.logStartOffset() - committed, "record") + "."),
                "Stop the group and choose where it continues. Keep records longer, so that this does not happen again.",
                "flotilla group seek " + Escaping.shellQuoted(name) + " --topic "
                        + stall.partition().topic() + " --partition "
                        + stall.partition().partition() + " --to earliest --dry-run");
    }

    private Stream<GroupMemberDescription> members() {
        return description.stream().flatMap(group -> group.members().stream());
    }

    private static String describe(GroupMemberDescription member) {
        return "member " + member.memberId() + " ("
                + (member.clientId().isEmpty() ? "" : "client " + member.clientId() + " ") + "at " + member.host()
                + ")";
    }

    private static String progress(Stall stall) {
        return "It has committed nothing in " + stall.partition() + " for " + DurationFormat.text(stall.duration())
                + ". The lag there is " + Phrases.count(stall.lagRecords(), "record")
                + (stall.appendedRecords() > 0 ? ", and growing." : ".");
    }
}

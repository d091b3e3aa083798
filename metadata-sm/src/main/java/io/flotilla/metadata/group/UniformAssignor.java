package io.flotilla.metadata.group;

import io.flotilla.raftlog.partition.PartitionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A sticky assignor that gives members equal numbers of partitions and moves as few as possible.
 *
 * <ol>
 *   <li>A member keeps its partitions while it subscribes to their topic.
 *   <li>An unowned partition goes to the subscriber with the fewest partitions; topics with the fewest subscribers go
 *       first.
 *   <li>While a member has at least two partitions more than another subscriber of one of its topics, one partition of
 *       that topic moves.
 * </ol>
 *
 * <p>With equal subscriptions the counts are then within 1 of each other, and the number of moves is minimal, since
 * each move takes from a member with more than its share. Each move lowers the sum of the squared counts, so the loop
 * terminates. It takes O((members + moves) log members) for equal subscriptions, and otherwise that times the number of
 * distinct subscriptions.
 */
public final class UniformAssignor implements Assignor {
    @Override
    public String name() {
        return "uniform";
    }

    @Override
    public SortedMap<String, Set<PartitionId>> assign(
            SortedMap<String, SortedSet<String>> subscriptions,
            SubscribedTopics topics,
            Map<String, Set<PartitionId>> before) {
        AssignmentBuilder assignmentBuilder = new AssignmentBuilder(subscriptions, topics);
        assignmentBuilder.keep(before);
        assignmentBuilder.assignUnowned();
        assignmentBuilder.balance();
        return assignmentBuilder.shares();
    }

    /** The members with the same subscription, those with the fewest partitions first. */
    private static final class SubscriptionGroup {
        final SortedSet<String> topics;
        final TreeSet<MemberAssignment> shares = new TreeSet<>(MemberAssignment.BY_COUNT);

        SubscriptionGroup(SortedSet<String> topics) {
            this.topics = topics;
        }
    }

    /** A member's partitions, by topic. */
    private static final class MemberAssignment {
        static final Comparator<MemberAssignment> BY_COUNT = Comparator.<MemberAssignment>comparingInt(
                        memberAssignment -> memberAssignment.count)
                .thenComparing(memberAssignment -> memberAssignment.member);

        final String member;
        final SubscriptionGroup group;
        final SortedMap<String, TreeSet<Integer>> partitions = new TreeMap<>();
        int count;

        MemberAssignment(String member, SubscriptionGroup subscriptionGroup) {
            this.member = member;
            this.group = subscriptionGroup;
        }

        void add(String topic, int partition) {
            group.shares.remove(this);
            partitions.computeIfAbsent(topic, name -> new TreeSet<>()).add(partition);
            count++;
            group.shares.add(this);
        }

        /**
         * Removes the highest partition of a topic, so that the lower ones stay in place if the receiving member leaves
         * again.
         */
        int take(String topic) {
            group.shares.remove(this);
            TreeSet<Integer> ofTopic = Objects.requireNonNull(partitions.get(topic));
            int partition = ofTopic.last();
            ofTopic.remove(partition);
            if (ofTopic.isEmpty()) {
                partitions.remove(topic);
            }
            count--;
            group.shares.add(this);
            return partition;
        }
    }

    private static final class AssignmentBuilder {
        private final SubscribedTopics topics;
        private final Map<SortedSet<String>, SubscriptionGroup> groups = new LinkedHashMap<>();
        private final SortedMap<String, MemberAssignment> byMember = new TreeMap<>();

        /** By topic, in the order of each group's first member. */
        private final Map<String, List<SubscriptionGroup>> subscribers = new HashMap<>();

        private final Set<PartitionId> owned = new HashSet<>();

        AssignmentBuilder(SortedMap<String, SortedSet<String>> subscriptions, SubscribedTopics topics) {
            this.topics = topics;
            subscriptions.forEach((member, names) -> {
                SortedSet<String> existing = new TreeSet<>(names);
                existing.retainAll(topics.byName().keySet());
                SubscriptionGroup subscriptionGroup = groups.computeIfAbsent(existing, this::newGroup);
                MemberAssignment memberAssignment = new MemberAssignment(member, subscriptionGroup);
                subscriptionGroup.shares.add(memberAssignment);
                byMember.put(member, memberAssignment);
            });
        }

        private SubscriptionGroup newGroup(SortedSet<String> names) {
            SubscriptionGroup subscriptionGroup = new SubscriptionGroup(names);
            names.forEach(name -> subscribers
                    .computeIfAbsent(name, topic -> new ArrayList<>())
                    .add(subscriptionGroup));
            return subscriptionGroup;
        }

        void keep(Map<String, Set<PartitionId>> before) {
            Map<PartitionId, String> owners = new HashMap<>();
            before.forEach((member, partitions) -> partitions.forEach(partition -> owners.put(partition, member)));
            topics.byName().forEach((name, topic) -> {
                for (int partition = 0; partition < topic.count(); partition++) {
                    String owner = owners.get(topic.at(partition));
                    MemberAssignment memberAssignment = owner == null ? null : byMember.get(owner);
                    if (memberAssignment != null && memberAssignment.group.topics.contains(name)) {
                        memberAssignment.add(name, partition);
                        owned.add(topic.at(partition));
                    }
                }
            });
        }

        void assignUnowned() {
            List<String> rarestFirst = subscribers.keySet().stream()
                    .sorted(Comparator.comparingInt(this::subscriberCount).thenComparing(Comparator.naturalOrder()))
                    .toList();
            for (String name : rarestFirst) {
                SubscribedTopics.Partitions topic = topics.byName().get(name);
                for (int partition = 0; topic != null && partition < topic.count(); partition++) {
                    if (!owned.contains(topic.at(partition))) {
                        leastLoaded(name).add(name, partition);
                    }
                }
            }
        }

        private List<SubscriptionGroup> groupsOf(String topic) {
            return subscribers.getOrDefault(topic, List.of());
        }

        private int subscriberCount(String topic) {
            return groupsOf(topic).stream()
                    .mapToInt(subscriptionGroup -> subscriptionGroup.shares.size())
                    .sum();
        }

        private MemberAssignment leastLoaded(String topic) {
            return groupsOf(topic).stream()
                    .map(subscriptionGroup -> subscriptionGroup.shares.first())
                    .min(MemberAssignment.BY_COUNT)
                    .orElseThrow();
        }

        void balance() {
            while (groups.values().stream().anyMatch(this::moveOne)) {
                // until no member has two more than another that could take one
            }
        }

        /**
         * Moves one partition from the group's most loaded member that has one for a less loaded member; returns false
         * if none has.
         */
        private boolean moveOne(SubscriptionGroup subscriptionGroup) {
            int least = groups.values().stream()
                    .mapToInt(any -> any.shares.first().count)
                    .min()
                    .orElse(0);
            for (MemberAssignment donor : subscriptionGroup.shares.descendingSet()) {
                if (donor.count - least < 2) {
                    return false;
                }
                for (String topic : donor.partitions.keySet()) {
                    MemberAssignment receiver = leastLoaded(topic);
                    if (donor.count - receiver.count >= 2) {
                        receiver.add(topic, donor.take(topic));
                        return true;
                    }
                }
            }
            return false;
        }

        SortedMap<String, Set<PartitionId>> shares() {
            SortedMap<String, Set<PartitionId>> result = new TreeMap<>();
            byMember.forEach((member, memberAssignment) -> {
                Set<PartitionId> partitions = new LinkedHashSet<>();
                memberAssignment.partitions.forEach((name, numbers) -> {
                    SubscribedTopics.Partitions topic =
                            Objects.requireNonNull(topics.byName().get(name));
                    numbers.forEach(number -> partitions.add(topic.at(number)));
                });
                result.put(member, partitions);
            });
            return result;
        }
    }
}

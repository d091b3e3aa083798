package io.flotilla.broker.kafka.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.group.subscription.Subscription;
import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupChange;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.GroupRebalancer;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.group.SubscribedTopics;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Simulates Kafka's consumers, which report their partitions only after a change or a failed heartbeat. Responses are lost and
 * coordinators change. No partition ever has two owners, no member is fenced, and in the end every partition has an owner.
 */
class HeartbeatSimulationTest {
    private static final int RUNS = 60;
    private static final int STEPS = 250;
    private static final int SETTLING_ROUNDS = 8;
    private static final int PARTITIONS = 7;
    private static final Subscription TOPIC = Subscription.to(new TreeSet<>(Set.of("t")));

    /** A consumer's process. */
    private static final class Reader {
        int epoch;
        Set<PartitionId> reads = Set.of();
        Set<PartitionId> told = Set.of();
        boolean hasNews;
        boolean changed;
        boolean failed;

        /** Stops reading what it has lost, begins to read what it has got, and will say so, even if it is as before. */
        void carryOut() {
            changed |= hasNews;
            hasNews = false;
            reads = told;
        }

        Heartbeat next() {
            Heartbeat said = new Heartbeat(
                    epoch,
                    Optional.empty(),
                    Optional.empty(),
                    changed || failed ? Optional.of(reads) : Optional.empty(),
                    failed);
            changed = false;
            return said;
        }
    }

    private static final class Play {
        final Random random;
        final SubscribedTopics topics =
                SubscribedTopics.of(Map.of("t", new SubscribedTopics.Partitions(new UUID(1, 1), PARTITIONS)));
        final Map<String, Reader> readers = new HashMap<>();
        final Map<String, MemberState> known = new HashMap<>();
        ConsumerGroup group = ConsumerGroup.empty("g");
        int ids;

        Play(long seed) {
            random = new Random(seed);
        }

        void step() {
            switch (random.nextInt(12)) {
                case 0 -> join();
                case 1 -> leave();
                case 2 -> {
                    if (random.nextInt(5) == 0) {
                        known.clear(); // another coordinator
                    }
                }
                default ->
                    any().ifPresent(id -> {
                        if (random.nextBoolean()) {
                            reader(id).carryOut();
                        }
                        heartbeat(id, random.nextInt(6) == 0);
                    });
            }
        }

        Reader reader(String id) {
            return Objects.requireNonNull(readers.get(id));
        }

        Optional<String> any() {
            List<String> all = new ArrayList<>(new TreeSet<>(readers.keySet()));
            return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
        }

        void join() {
            String id = "m" + ids++;
            MemberInfo info = new MemberInfo(id, Optional.empty(), "c", "h", Optional.empty(), 1, 1);
            group = done(GroupRebalancer.join(group, topics, info, TOPIC.names(), 0));
            Reader reader = new Reader();
            readers.put(id, reader);
            tell(id, reader, MemberState.joining(TOPIC), true);
        }

        void leave() {
            any().ifPresent(id -> {
                group = done(GroupRebalancer.leave(group, topics, id, 0, "left"));
                readers.remove(id);
                known.remove(id);
            });
        }

        /** The coordinator's part is that of {@link ConsumerGroupMembers}. */
        void heartbeat(String id, boolean answerLost) {
            Reader reader = reader(id);
            if (reader.failed) { // it is done with what it has heard before it says everything again
                reader.carryOut();
            }
            Heartbeat said = reader.next();
            GroupMember now = group.member(id).orElseThrow();
            MemberState before = known.get(id);
            if (before == null && !said.complete()) {
                reader.failed = true;
                return;
            }
            MemberState member = before == null ? MemberState.returning(TOPIC, said.epoch()) : before;
            assertThat(member.acceptsEpoch(said, now))
                    .as("%s goes on with %s at %s", member, said, now)
                    .isTrue();
            MemberState after = member.after(said);
            group = done(GroupRebalancer.acknowledge(group, id, after.releasedVersion(now)));
            reader.failed = answerLost;
            tell(id, answerLost ? new Reader() : reader, after, said.complete());
        }

        void tell(String id, Reader reader, MemberState member, boolean everything) {
            GroupMember now = group.member(id).orElseThrow();
            reader.epoch = now.epoch();
            if (everything || !member.assigned().equals(now.owned().keySet())) {
                reader.hasNews |= !reader.told.equals(now.owned().keySet());
                reader.told = Set.copyOf(now.owned().keySet());
            }
            known.put(id, member.after(now, 0));
        }

        static ConsumerGroup done(GroupChange change) {
            return ((GroupChange.Done) change).group();
        }

        void check(String where) {
            Map<PartitionId, String> readBy = new HashMap<>();
            readers.forEach((id, reader) -> reader.reads.forEach(partition -> assertThat(readBy.put(partition, id))
                    .as("%s: other reader of %s", where, partition)
                    .isNull()));
        }

        void settle(String where) {
            for (int round = 0; round < SETTLING_ROUNDS; round++) {
                for (String id : new TreeSet<>(readers.keySet())) {
                    reader(id).carryOut();
                    heartbeat(id, false);
                    check(where);
                }
            }
            readers.values().forEach(Reader::carryOut);
            int read = readers.values().stream()
                    .mapToInt(reader -> reader.reads.size())
                    .sum();
            assertThat(read).as(where).isEqualTo(readers.isEmpty() ? 0 : PARTITIONS);
            assertThat(group.state()).as(where).isNotEqualTo(ConsumerGroup.State.RECONCILING);
        }
    }

    @Test
    void noPartitionHasTwoReadersAndAllAreReadInTheEnd() {
        for (long seed = 1; seed <= RUNS; seed++) {
            Play play = new Play(seed);
            for (int step = 0; step < STEPS; step++) {
                play.step();
                play.check("seed " + seed + " step " + step);
            }
            play.settle("seed " + seed + " at the end");
        }
    }
}

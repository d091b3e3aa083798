package io.flotilla.broker.kafka.group.classic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.broker.config.coordinator.KafkaGroupSettings;
import io.flotilla.broker.config.coordinator.MigrationPolicy;
import io.flotilla.broker.group.GroupStatus;
import io.flotilla.broker.group.GroupStatus.State;
import io.flotilla.broker.group.RebalanceEvent;
import io.flotilla.metadata.group.GroupLimits;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassicGroupTest {
    private static final int PARTITIONS = 7;
    private static final int STEP_MILLIS = 100;

    private ClassicGroup group = new ClassicGroup(3, KafkaGroupSettings.DEFAULTS);
    private final Deque<Generation> unstored = new ArrayDeque<>();
    private final List<ClassicClient> clients = new ArrayList<>();
    private final Map<Integer, Map<Integer, String>> owners = new HashMap<>();
    private long now;

    private ClassicClient client(String name, Optional<String> instanceId) {
        ClassicClient client = new ClassicClient(group, name, instanceId, PARTITIONS, () -> now);
        clients.add(client);
        return client;
    }

    /** Says all that is to be said, and looks that nobody reads what another one reads in the same generation. */
    private void deliver() {
        for (List<Runnable> answers = group.takeResponses(); !answers.isEmpty(); answers = group.takeResponses()) {
            answers.forEach(Runnable::run);
        }
        group.rebalance().takeGenerationToStore().ifPresent(unstored::add);
        for (ClassicClient client : clients) {
            for (int partition : client.owned) {
                String owner = owners.computeIfAbsent(client.generation, generation -> new HashMap<>())
                        .computeIfAbsent(partition, free -> client.memberId);
                assertThat(sameInstance(owner, client.memberId))
                        .as("%s and %s read %d in generation %d", owner, client.memberId, partition, client.generation)
                        .isTrue();
            }
        }
    }

    /** Ids are made of the client's name, and a static member's next process has the name of the last one. */
    private static boolean sameInstance(String one, String other) {
        return one.substring(0, one.indexOf('-')).equals(other.substring(0, other.indexOf('-')));
    }

    private void settle() {
        while (!unstored.isEmpty()) {
            group.rebalance().onStored(unstored.remove().number(), now);
            deliver();
        }
    }

    private void run(int steps) {
        for (int step = 0; step < steps; step++) {
            now += STEP_MILLIS;
            for (ClassicClient client : clients) {
                client.act();
                deliver();
            }
            group.rebalance().tick(now);
            deliver();
            settle();
        }
    }

    private void assertShared(ClassicClient... members) {
        Set<Integer> read = new TreeSet<>();
        for (ClassicClient member : members) {
            assertThat(member.phase).as(member.memberId).isEqualTo(ClassicClient.Phase.MEMBER);
            assertThat(member.generation).isEqualTo(members[0].generation);
            member.owned.forEach(partition -> assertThat(read.add(partition)).isTrue());
        }
        assertThat(read).hasSize(PARTITIONS);
    }

    @Test
    void shouldReassignWhenSomebodyComesLeavesOrFallsSilent() {
        ClassicClient a = client("a", Optional.empty());
        ClassicClient b = client("b", Optional.empty());
        run(20);
        assertShared(a, b);
        assertThat(a.generation).as("both came at about the same time").isEqualTo(4);

        ClassicClient c = client("c", Optional.empty());
        run(20);
        assertShared(a, b, c);

        a.leave();
        run(20);
        assertShared(b, c);

        b.die();
        run(5);
        assertThat(c.owned).as("before the session of the silent member ends").hasSizeLessThan(PARTITIONS);
        run(20);
        assertShared(c);
    }

    @Test
    void shouldReportWhomEachPhaseOfARebalanceWaitsFor() {
        ClassicClient a = client("a", Optional.empty());
        run(20);
        ClassicClient b = client("b", Optional.empty());
        b.act(); // it is given an id
        deliver();
        b.act();
        String reason = b.memberId + " has joined";
        assertThat(group.report().status())
                .isEqualTo(new GroupStatus(State.PREPARING_REBALANCE, reason, List.of(a.memberId)));

        a.act(); // its heartbeat tells it to rejoin
        a.act();
        assertThat(group.report().status())
                .isEqualTo(new GroupStatus(State.COMPLETING_REBALANCE, reason, List.of(a.memberId)));

        deliver();
        assertThat(group.report().status()).isEqualTo(new GroupStatus(State.COMPLETING_REBALANCE, reason, List.of()));

        settle();
        assertThat(group.report().status()).isEqualTo(GroupStatus.STABLE);
    }

    @Test
    void shouldLogTheStartAndEndOfRebalancesAndTheMembersRemoved() {
        ClassicClient a = client("a", Optional.empty());
        run(20);
        a.die();
        run(20);

        assertThat(group.rebalance().takeEvents())
                .containsExactly(
                        new RebalanceEvent.Started(a.memberId + " has joined"),
                        new RebalanceEvent.Completed(4, 1),
                        new RebalanceEvent.MemberRemoved(
                                a.memberId + " has sent no heartbeat within the session timeout"),
                        new RebalanceEvent.Started(a.memberId + " has sent no heartbeat within the session timeout"),
                        new RebalanceEvent.Completed(5, 0));
    }

    @Test
    void shouldRejectMembersAndUnusedIdsBeyondTheLimit() {
        List<Errors> errors = new ArrayList<>();
        for (int i = 0; i < 10 * GroupLimits.MEMBERS_MAX; i++) {
            Map<String, OpaqueBytes> protocols = Map.of("range", OpaqueBytes.NONE);
            JoinRequest wish = new JoinRequest(
                    "", Optional.empty(), "", "", 1_000, 1_000, "consumer", protocols, i % 2 == 0, true);
            group.join(wish, "m-" + i, answer -> errors.add(answer.error()), now);
        }
        group.takeResponses().forEach(Runnable::run);

        assertThat(group.report().members()).hasSize(GroupLimits.MEMBERS_MAX / 2);
        assertThat(group.report().status().waitingFor()).hasSize(GroupLimits.MEMBERS_MAX / 2);
        assertThat(errors).filteredOn(Errors.GROUP_MAX_SIZE_REACHED::equals).hasSize(9 * GroupLimits.MEMBERS_MAX);
    }

    private static KafkaGroupSettings settings(Duration initialDelay, int membersMax) {
        return new KafkaGroupSettings(
                initialDelay, false, false, membersMax, membersMax, MigrationPolicy.BIDIRECTIONAL, 0, Duration.ZERO);
    }

    @Test
    void shouldDelayTheFirstRebalanceAgainForEachNewMember() {
        group = new ClassicGroup(0, settings(Duration.ofSeconds(1), 10));
        ClassicClient a = client("a", Optional.empty());
        run(8);
        ClassicClient b = client("b", Optional.empty());
        run(8);
        assertThat(a.phase).isEqualTo(ClassicClient.Phase.JOINING);

        run(5);

        assertShared(a, b);
        assertThat(a.generation).isOne();
    }

    @Test
    void shouldRejectAMemberBeyondTheConfiguredSize() {
        group = new ClassicGroup(0, settings(Duration.ZERO, 1));
        client("a", Optional.empty());
        run(5);

        client("b", Optional.empty()).act();

        assertThatThrownBy(this::deliver).hasMessage("b was told GROUP_MAX_SIZE_REACHED");
    }

    @Test
    void shouldKeepTheGenerationWhenAStaticMemberComesBack() {
        ClassicClient a = client("a", Optional.of("a"));
        ClassicClient b = client("b", Optional.of("b"));
        run(20);
        int generation = a.generation;
        Set<Integer> share = a.owned;

        a.phase = ClassicClient.Phase.GONE;
        ClassicClient next = client("a", Optional.of("a"));
        next.memberId = "";
        run(5);

        assertShared(next, b);
        assertThat(next.generation).isEqualTo(generation);
        assertThat(next.owned).isEqualTo(share);
        assertThat(group.heartbeat(a.claim(), now))
                .as("what the former process hears, if it is still there")
                .isEqualTo(Errors.FENCED_INSTANCE_ID);
    }

    @Test
    void shouldNotTakeACommitBetweenTwoGenerations() {
        ClassicClient a = client("a", Optional.empty());
        run(20);
        assertThat(group.validateCommit(a.claim(), now)).isEqualTo(Errors.NONE);
        assertThat(group.validateCommit(new MemberIdentifier(a.memberId, Optional.empty(), a.generation - 1), now))
                .isEqualTo(Errors.ILLEGAL_GENERATION);

        client("b", Optional.empty()).act();
        deliver();
        clients.get(1).act();
        assertThat(group.validateCommit(a.claim(), now))
                .as("before it joins anew a member says how far it has come")
                .isEqualTo(Errors.NONE);

        a.act(); // hears of it
        a.act(); // joins anew
        deliver();
        assertThat(group.validateCommit(a.claim(), now)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
    }

    @Test
    void shouldRefuseAMemberThatKnowsNoCommonProtocol() {
        client("a", Optional.empty());
        run(20);
        List<Errors> told = new ArrayList<>();

        group.join(
                new JoinRequest(
                        "",
                        Optional.empty(),
                        "b",
                        "host",
                        1_000,
                        1_000,
                        "consumer",
                        Map.of("sticky", OpaqueBytes.NONE),
                        false,
                        false),
                "b-1",
                answer -> told.add(answer.error()),
                now);
        deliver();

        assertThat(told).containsExactly(Errors.INCONSISTENT_GROUP_PROTOCOL);
    }

    /**
     * Clients come, leave, die and lose answers in any order, and generations are not always written down: no partition has
     * two readers in a generation, and as soon as there is peace, everybody who is there has a part.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})
    void everybodyGetsAPartWhateverHappens(long seed) {
        Random random = new Random(seed);
        int names = 0;
        for (int step = 0; step < 1_500; step++) {
            now += random.nextInt(STEP_MILLIS);
            if (clients.size() < 6 && random.nextInt(10) == 0) {
                if (random.nextInt(3) == 0) { // perhaps while the last process of this instance is still there
                    String instance = "i" + random.nextInt(3);
                    client(instance, Optional.of(instance));
                } else {
                    client("c" + names++, Optional.empty());
                }
            }
            if (!clients.isEmpty()) {
                ClassicClient one = clients.get(random.nextInt(clients.size()));
                switch (random.nextInt(40)) {
                    case 0 -> one.leave();
                    case 1 -> one.die();
                    case 2, 3 -> one.lose();
                    default -> one.act();
                }
                deliver();
            }
            if (!unstored.isEmpty() && random.nextInt(3) == 0) {
                int number = unstored.remove().number();
                if (random.nextInt(5) == 0) {
                    group.rebalance().onStoreFailed(number, Errors.NOT_COORDINATOR, now);
                } else {
                    group.rebalance().onStored(number, now);
                }
                deliver();
            }
            group.rebalance().tick(now);
            deliver();
            clients.removeIf(client -> client.phase == ClassicClient.Phase.GONE);
        }

        settle();
        run(150);

        clients.removeIf(client -> client.phase == ClassicClient.Phase.GONE); // fenced by the next process
        if (clients.isEmpty()) {
            assertThat(group.rebalance().isDead()).as("seed %d", seed).isTrue();
        } else {
            assertShared(clients.toArray(ClassicClient[]::new));
        }
    }
}

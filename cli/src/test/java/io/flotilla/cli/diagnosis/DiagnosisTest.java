package io.flotilla.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.BrokerAlarm;
import io.flotilla.client.BrokerAvailability;
import io.flotilla.client.BrokerDescription;
import io.flotilla.client.BrokerReport;
import io.flotilla.client.BrokerStatistics;
import io.flotilla.client.BrokerStatus;
import io.flotilla.client.ClusterDescription;
import io.flotilla.client.GroupLagReport;
import io.flotilla.client.GroupState;
import io.flotilla.client.GroupSummary;
import io.flotilla.client.MirrorAdmin;
import io.flotilla.client.PartitionDescription;
import io.flotilla.client.RecentGroupLag;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import io.flotilla.client.ReplicaStatistics;
import io.flotilla.client.TopicDescription;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The distinctions that real clusters cannot be brought to show reliably. {@code integration-tests/run console} has each cause. */
class DiagnosisTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final List<Integer> IDS = List.of(1, 2, 3);
    private static final Instant NOW = Instant.parse("2026-12-22T10:00:00Z");

    private final SortedMap<Integer, Observation<BrokerReport>> brokers = new TreeMap<>();
    private List<RecentGroupLag> groups = List.of();
    private Map<String, GroupLagReport.Growth> growth = Map.of();
    private Map<String, String> unreachable = Map.of();
    private Map<String, Integer> restarts = Map.of();
    private Map<String, String> topicConfig = Map.of();
    private Observation<MirrorAdmin.Status> mirrors = Observation.none();
    private String topicId = "id";
    private ClusterSample sample = ClusterSample.NONE;

    @BeforeEach
    void beHealthy() {
        IDS.forEach(id -> report(id, id == 1 ? ReplicaRole.LEADER : ReplicaRole.FOLLOWER, OptionalInt.of(1)));
    }

    private void report(int id, ReplicaRole role, OptionalInt leader) {
        var replica = new ReplicaDescription(
                ORDERS,
                role,
                1,
                0,
                10,
                5,
                Optional.of(new ReplicaStatistics(
                        0, Optional.empty(), OptionalLong.of(5), OptionalLong.of(5), leader, List.of())));
        var statistics = new BrokerStatistics(
                0, 0, 0, List.of(), 100, 200, 10, List.of(), OptionalInt.of(2), Optional.empty(), false);
        report(new BrokerStatus(id, "c", "0.3.0", List.of(replica), Optional.of(statistics)), List.of());
    }

    private void report(BrokerStatus status, List<BrokerAlarm> alarms) {
        brokers.put(status.brokerId(), Observation.of(new BrokerReport(status, alarms), NOW));
    }

    private BrokerStatus status(int id) {
        return Objects.requireNonNull(brokers.get(id)).current().orElseThrow().status();
    }

    private void fail(int id, ErrorCode code) {
        brokers.put(id, Observation.<BrokerReport>none().failed(new Refused(code, "its reason")));
    }

    private void stall(int members, Duration time, long appended) {
        var stall = new RecentGroupLag.Stall(ORDERS, OptionalLong.of(5), 0, 5, time, appended, false);
        groups = List.of(new RecentGroupLag(
                new GroupSummary("it's $(here)", members == 0 ? GroupState.EMPTY : GroupState.STABLE, members, 1),
                List.of(new RecentGroupLag.TopicLag(
                        "orders", OptionalLong.of(5), Optional.empty(), 0, Optional.of(stall))),
                Optional.empty()));
    }

    private List<Finding> findings() {
        var cluster = new ClusterDescription(
                "c",
                OptionalInt.of(2),
                IDS,
                1,
                5,
                IDS.stream()
                        .map(id -> new BrokerDescription(
                                id,
                                new BrokerAddress("broker-" + id, 9094),
                                "",
                                "d",
                                NOW,
                                0,
                                1,
                                BrokerAvailability.IN_SERVICE))
                        .toList());
        var topic = new TopicDescription(
                "orders",
                topicId,
                3,
                topicConfig,
                List.of(new PartitionDescription(
                        ORDERS, IDS, OptionalInt.of(1), 1, OptionalLong.empty(), OptionalLong.empty())));
        sample = new ClusterSample(
                NOW,
                Observation.of(cluster, NOW),
                Observation.of(List.of(topic), NOW),
                sample.topicsCreatedUntil(Observation.of(List.of(topic), NOW)),
                brokers,
                Observation.of(
                        groups.stream()
                                .map(group -> new GroupLagReport(group, restarts, growth))
                                .toList(),
                        NOW),
                Map.of(),
                Observation.none(),
                mirrors,
                unreachable);
        return Diagnosis.of(sample, PartitionState.of(sample), Duration.ofMinutes(1));
    }

    @Test
    void shouldExplainABrokerThatReportsOnlyItsAlarms() {
        List<BrokerAlarm> alarms = List.of(
                new BrokerAlarm("disk_stalled", "a sync hangs", true), new BrokerAlarm("newer", "something", false));
        report(new BrokerStatus(3, "c", "0.4.0", List.of(), Optional.empty()), alarms);

        assertThat(findings()).extracting(Finding::cause).containsExactly(Cause.DISK_STALLED, Cause.BROKER_ALARM);
        assertThat(findings().get(0).evidence()).containsExactly("It reports: a sync hangs.");
    }

    @Test
    void shouldFindABrokerThatKnowsTheMetadataLeaderButGetsNoResponse() {
        BrokerStatus usual = status(3);
        List<BrokerAlarm> alarms = List.of(new BrokerAlarm("broker_isolated", "no response", false));
        report(new BrokerStatus(3, "c", "0.4.0", usual.replicas(), usual.statistics()), alarms);

        assertThat(findings()).extracting(Finding::cause).containsExactly(Cause.BROKER_ISOLATED);
    }

    @Test
    void shouldExplainADegradedNetwork() {
        report(status(3), List.of(new BrokerAlarm("network_degraded", "a round trip took 2004 ms", false)));

        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.cause()).isEqualTo(Cause.NETWORK_DEGRADED);
            assertThat(finding.summary()).contains("3 has a slow or unstable network");
            assertThat(finding.evidence()).containsExactly("It reports: a round trip took 2004 ms.");
            assertThat(finding.remedy()).contains("links to the other brokers");
        });
    }

    @Test
    void shouldNotFindAllWellIfOnlyOneOfTwoBadSamplesReachedABroker() {
        List<Finding> none = List.of(
                new Finding(Cause.CLUSTER_UNREACHABLE, Subject.CLUSTER, "No broker responds.", List.of(), "", ""));
        fail(3, ErrorCode.TIMEOUT);

        assertThat(Diagnosis.confirmed(none, findings())).map(Finding::cause).contains(Cause.BROKER_DOWN);
        assertThat(Diagnosis.confirmed(findings(), none)).isEqualTo(none);
        assertThat(Diagnosis.confirmed(List.of(), none)).isEmpty();
    }

    @Test
    void shouldConfirmABrokerThatExitsAfterItsAlarm() {
        List<BrokerAlarm> alarms = List.of(new BrokerAlarm("listener_down", "closed", true));
        report(new BrokerStatus(3, "c", "0.4.0", List.of(), Optional.empty()), alarms);
        List<Finding> before = findings();

        fail(3, ErrorCode.TIMEOUT);

        assertThat(Diagnosis.confirmed(before, findings())).map(Finding::cause).containsExactly(Cause.BROKER_DOWN);
    }

    @Test
    void shouldNotConfirmAnElection() {
        List<Finding> before = findings();
        IDS.forEach(id -> report(id, ReplicaRole.CANDIDATE, OptionalInt.empty()));

        assertThat(Diagnosis.confirmed(before, findings())).isEmpty();
        assertThat(Diagnosis.confirmed(findings(), findings()))
                .map(Finding::cause)
                .containsExactly(Cause.PARTITION_WITHOUT_LEADER);
    }

    @Test
    void shouldNotConfirmTheFirstElectionsOfATopicThatIsRecreated() {
        IDS.forEach(id -> report(id, ReplicaRole.CANDIDATE, OptionalInt.empty()));
        List<Finding> before = findings();

        topicId = "another";

        assertThat(Diagnosis.confirmed(before, findings())).isEmpty();
        assertThat(findings()).isEqualTo(before).isNotEmpty();
    }

    @Test
    void shouldAskForTheMissingBrokerWhenAnOpenMajorityElectsNoLeader() {
        fail(1, ErrorCode.TIMEOUT);
        report(2, ReplicaRole.CANDIDATE, OptionalInt.empty());
        report(3, ReplicaRole.FOLLOWER, OptionalInt.empty());

        assertThat(findings())
                .filteredOn(finding -> finding.cause() == Cause.PARTITION_WITHOUT_LEADER)
                .map(Finding::remedy)
                .singleElement()
                .asString()
                .contains("Start any broker that is down", "a replica without a log entry");
    }

    @Test
    void shouldBelieveTheFollowersOfALeaderThatOnlyItCannotReach() {
        fail(1, ErrorCode.TIMEOUT);

        assertThat(findings()).map(Finding::cause).containsExactly(Cause.BROKER_DOWN);
    }

    @Test
    void shouldNotTakeARefusalForAFailureOrForHealth() {
        IDS.forEach(id -> fail(id, ErrorCode.NOT_AUTHORIZED));

        assertThat(findings()).map(Finding::cause).containsExactly(Cause.NOT_CHECKED);
    }

    @Test
    void shouldSayThatAnOlderBrokerIsNotChecked() {
        report(
                new BrokerStatus(
                        3, "c", "0.2.0", List.of(new ReplicaDescription(ORDERS, ReplicaRole.FOLLOWER, 1, 0, 10, 5))),
                List.of());

        assertThat(findings())
                .flatMap(Finding::evidence)
                .singleElement()
                .asString()
                .contains("Broker 3 is older than 0.3.0");
    }

    @Test
    void shouldFindAReplicaThatIsNotOpen() {
        report(new BrokerStatus(3, "c", "0.3.0", List.of(), status(3).statistics()), List.of());

        assertThat(findings()).map(Finding::cause).containsExactly(Cause.REPLICA_MISSING);
    }

    @Test
    void shouldLeaveAloneAGroupThatPausesBrieflyOrFallsNoFurtherBehind() {
        stall(1, Duration.ofSeconds(50), 100);
        assertThat(findings()).isEmpty();

        stall(0, Duration.ofDays(1), 0);
        assertThat(findings()).isEmpty();
    }

    @Test
    void shouldQuoteNamesInCommands() {
        stall(0, Duration.ofDays(1), 1);

        assertThat(findings())
                .map(Finding::command)
                .containsExactly("flotilla group delete 'it'\\''s $(here)' --dry-run");
    }

    private void reportSecurity(int id, String security) {
        brokers.put(
                id,
                Observation.of(
                        new BrokerReport(
                                status(id), List.of(), List.of(), security, List.of(), List.of(), Optional.empty()),
                        NOW));
    }

    @Test
    void shouldTellASecurityMismatchFromAClusterThatIsBeingSecured() {
        fail(3, ErrorCode.NOT_AUTHENTICATED);

        List.of(1, 2).forEach(id -> reportSecurity(id, "optional"));
        assertThat(findings()).map(Finding::cause).containsExactly(Cause.NOT_CHECKED);

        List.of(1, 2).forEach(id -> reportSecurity(id, "off"));
        assertThat(findings()).map(Finding::cause).containsExactly(Cause.SECURITY_MISMATCH);
    }

    private void advertise(int id, String address, boolean contacted, boolean usedForRecords) {
        List<BrokerReport.Listener> listeners = List.of(
                new BrokerReport.Listener("GRPC", "grpc", "0.0.0.0:9094", "broker-" + id + ":9094", false, false),
                new BrokerReport.Listener("KAFKA", "kafka", "0.0.0.0:9092", address, contacted, usedForRecords));
        brokers.put(
                id,
                Observation.of(
                        new BrokerReport(
                                status(id), List.of(), listeners, "off", List.of(), List.of(), Optional.empty()),
                        NOW));
    }

    @Test
    void shouldDoubtTheHostsPortsOfContainersOnlyIfClientsGetNoFurther() {
        unreachable = Map.of("127.0.0.1:19092", "refused", "127.0.0.1:29092", "refused");
        advertise(1, "127.0.0.1:19092", false, false);
        advertise(2, "127.0.0.1:29092", false, false);
        assertThat(findings()).isEmpty();

        advertise(1, "127.0.0.1:19092", true, false);
        assertThat(findings()).map(Finding::cause).hasSize(2).containsOnly(Cause.ADVERTISED_ADDRESS_WRONG);

        advertise(1, "127.0.0.1:19092", true, true);
        assertThat(findings()).isEmpty();
    }

    @Test
    void shouldFindBrokersThatAdvertiseTheSameAddress() {
        advertise(1, "kafka:9092", true, true);
        advertise(2, "kafka:9092", false, false);

        assertThat(findings()).flatMap(Finding::evidence).contains("Broker 1 advertises the same address.");
    }

    @Test
    void shouldReportAGrowingLagFromThreeMinutesOn() {
        stall(1, Duration.ofSeconds(10), 100);
        for (int minutes : List.of(2, 3)) {
            growth = Map.of("orders", new GroupLagReport.Growth(Duration.ofMinutes(minutes), 800));

            assertThat(findings())
                    .map(Finding::cause)
                    .isEqualTo(minutes == 3 ? List.of(Cause.CONSUMER_FALLING_BEHIND) : List.of());
        }
    }

    private void reportTime(int id, Duration ahead) {
        Optional<Instant> time = Optional.of(NOW.plus(ahead));
        brokers.put(
                id,
                Observation.of(
                        new BrokerReport(status(id), List.of(), List.of(), "off", List.of(), List.of(), time), NOW));
    }

    @Test
    void shouldCompareTheClocksOfBrokersWithEachOtherAndNotWithItsOwn() {
        IDS.forEach(id -> reportTime(id, Duration.ofHours(5).plusSeconds(20L * id)));
        assertThat(findings()).isEmpty();

        reportTime(2, Duration.ZERO);
        assertThat(findings()).map(Finding::summary).containsExactly("The clock of broker 2 is wrong.");
    }

    @Test
    void shouldDecideBetweenTwoClocksByItsOwn() {
        reportTime(1, Duration.ofMinutes(2));
        reportTime(2, Duration.ZERO);

        assertThat(findings()).map(Finding::summary).containsExactly("The clock of broker 1 is wrong.");
    }

    private void mirrorOrders() {
        topicConfig = Map.of(MirrorAdmin.SOURCE_SETTING, "a".repeat(32));
    }

    @Test
    void shouldLeaveAloneAGroupWhoseOffsetsAreOnlyCopied() {
        stall(0, Duration.ofDays(1), 100);
        growth = Map.of("orders", new GroupLagReport.Growth(Duration.ofHours(1), 800));
        assertThat(findings()).map(Finding::cause).containsExactly(Cause.GROUP_WITHOUT_MEMBERS);

        mirrorOrders();

        assertThat(findings()).isEmpty();
    }

    @Test
    void shouldCheckTheConsumersThatReadAMirrorTopicHere() {
        mirrorOrders();

        stall(1, Duration.ofDays(1), 100);
        assertThat(findings()).map(Finding::cause).containsExactly(Cause.CONSUMER_STUCK);

        stall(0, Duration.ofDays(1), 100);
        restarts = Map.of("orders", 3);
        assertThat(findings()).map(Finding::cause).containsExactly(Cause.CONSUMER_RESTARTING);
    }

    @Test
    void shouldMentionUncheckedMirrorsOnlyIfThereAreMirrorTopics() {
        var outdated = new MirrorAdmin.Status(List.of(), List.of("an earlier problem"));
        mirrors = Observation.of(outdated, NOW);
        assertThat(findings()).map(Finding::cause).containsExactly(Cause.MIRROR_PROBLEM);

        mirrors = mirrors.failed(new Refused(ErrorCode.NOT_AUTHORIZED, "its reason"));
        assertThat(findings()).isEmpty();

        mirrorOrders();
        assertThat(findings()).flatMap(Finding::evidence).containsExactly("Mirrors: its reason");
    }
}

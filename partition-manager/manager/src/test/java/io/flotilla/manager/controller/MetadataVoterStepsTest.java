package io.flotilla.manager.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.manager.FakeMetadata;
import io.flotilla.manager.MembershipChange.Step;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The metadata voters change one at a time, and a leaving voter gives up the leadership whenever another can take it.
 */
class MetadataVoterStepsTest {
    private static final PeerId ONE = PeerId.of(1, "d1");
    private static final PeerId TWO = PeerId.of(2, "d2");
    private static final PeerId THREE = PeerId.of(3, "d3");
    private static final PeerId FOUR = PeerId.of(4, "d4");

    @Test
    void shouldDoNothingWithoutATarget() {
        assertThat(MetadataVoterSteps.next(List.of(ONE, TWO, THREE), List.of(), ONE))
                .isEqualTo(new Step.Wait());
    }

    @Test
    void shouldMoveTheLeadershipBeforeAnythingElse() {
        assertThat(MetadataVoterSteps.next(List.of(ONE, TWO, THREE), List.of(TWO, THREE, FOUR), ONE))
                .isEqualTo(new Step.TransferLeadership(List.of(TWO, THREE)));
    }

    @Test
    void shouldWaitUntilTheSuccessorHasAskedToVote() {
        assertThat(MetadataVoterSteps.next(List.of(ONE, TWO, THREE), List.of(TWO, THREE, FOUR), TWO))
                .isEqualTo(new Step.Wait());
    }

    @Test
    void shouldTakeOutWhoIsLeftOver() {
        assertThat(MetadataVoterSteps.next(List.of(ONE, TWO, THREE, FOUR), List.of(TWO, THREE, FOUR), TWO))
                .isEqualTo(new Step.Change(List.of(TWO, THREE, FOUR)));
    }

    @Test
    void shouldReplaceTheOnlyVoterByTheOneThatCame() {
        assertThat(MetadataVoterSteps.next(List.of(ONE), List.of(FOUR), ONE)).isEqualTo(new Step.Wait());
        assertThat(MetadataVoterSteps.next(List.of(ONE, FOUR), List.of(FOUR), ONE))
                .isEqualTo(new Step.TransferLeadership(List.of(FOUR)));
        assertThat(MetadataVoterSteps.next(List.of(ONE, FOUR), List.of(FOUR), FOUR))
                .isEqualTo(new Step.Change(List.of(FOUR)));
    }

    @Test
    void shouldHandOverWhereItsBrokerIsDrainedOrHasAFullDisk() {
        FakeMetadata metadata = FakeMetadata.withThreeBrokers();
        List<PeerId> voters = List.of(ONE, TWO, THREE);
        assertThat(MetadataVoterSteps.transferIfUnfit(metadata.image(), voters, ONE, peer -> true))
                .isEqualTo(new Step.Wait());

        metadata.change(new MetadataCommand.DrainBroker(2, true), new MetadataCommand.ReportDisk(1, "d1", true));

        assertThat(MetadataVoterSteps.transferIfUnfit(metadata.image(), voters, ONE, peer -> true))
                .isEqualTo(new Step.TransferLeadership(List.of(THREE)));
        assertThat(MetadataVoterSteps.transferIfUnfit(metadata.image(), voters, TWO, peer -> true))
                .isEqualTo(new Step.TransferLeadership(List.of(THREE)));
    }

    @Test
    void shouldTransferTheLeadershipOfAnIneligibleBrokerToAnEligibleOne() {
        assertThat(MetadataVoterSteps.transferIfUnfit(
                        FakeMetadata.withThreeBrokers().image(), List.of(ONE, TWO, THREE), ONE, THREE::equals))
                .isEqualTo(new Step.TransferLeadership(List.of(THREE)));
    }

    @Test
    void shouldLeadOnWhereTheLeaderBeforeHadFencedItsBroker() {
        FakeMetadata metadata = FakeMetadata.withThreeBrokers();
        metadata.change(new MetadataCommand.FenceBroker(1, "d1", 5));

        assertThat(MetadataVoterSteps.transferIfUnfit(metadata.image(), List.of(ONE, TWO), ONE, peer -> true))
                .isEqualTo(new Step.Wait());
    }

    @Test
    void shouldTakeOutWhomABrokerWasBeforeItsDiskWasWiped() {
        PeerId wiped = PeerId.of(3, "new");
        List<PeerId> voters = List.of(ONE, TWO, THREE, wiped);

        assertThat(MetadataVoterSteps.staleVoter(voters, Set.of(TWO, wiped), ONE))
                .contains(THREE);
        assertThat(MetadataVoterSteps.staleVoter(voters, Set.of(ONE, TWO), wiped))
                .contains(THREE);
        assertThat(MetadataVoterSteps.staleVoter(voters, Set.of(TWO), ONE)).isEmpty();
        assertThat(MetadataVoterSteps.staleVoter(List.of(ONE, TWO, THREE), Set.of(TWO), ONE))
                .isEmpty();
    }
}

package io.flotilla.client.consumer;

import static io.flotilla.client.consumer.FetchFixtures.P0;
import static io.flotilla.client.consumer.FetchFixtures.P1;
import static io.flotilla.client.consumer.FetchFixtures.RETRY_NANOS;
import static io.flotilla.client.consumer.FetchFixtures.cursor;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.OutOfRangePolicy;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.metadata.ResolvedOffset;
import io.flotilla.client.transport.Failure;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PositionLookupTest {
    private final LogException unknown = new Refused(ErrorCode.UNKNOWN_PARTITION, "there is no such partition");

    private final Cursor first = cursor(P0, Position.end());
    private final Cursor second = cursor(P1, Position.beginning());
    private final FetchErrorHandler failures =
            new FetchErrorHandler(OutOfRangePolicy.FAIL, Duration.ZERO, () -> 0, new NoConsequences());

    @Test
    void shouldMoveCursorsToWhatWasFound() {
        PositionLookup question = new PositionLookup(List.of(first, second));
        assertThat(question.positions()).isEqualTo(Map.of(P0, Position.end(), P1, Position.beginning()));
        assertThat(first.needsPosition(0)).as("asked already").isFalse();

        question.completed(Map.of(P0, found(70), P1, found(20)), failures);

        assertThat(first.position()).hasValue(70);
        assertThat(second.position()).hasValue(20);
    }

    @Test
    void shouldLeaveACursorAloneThatWentElsewhereMeanwhile() {
        PositionLookup question = new PositionLookup(List.of(first, second));

        first.seek(Position.offset(3));
        second.seek(Position.end());
        question.completed(Map.of(P0, found(70), P1, found(20)), failures);

        assertThat(first.position()).hasValue(3);
        assertThat(second.position()).isEmpty();
        assertThat(second.needsPosition(0)).isTrue();
    }

    @Test
    void shouldAskAgainLaterAfterAFailureThatPasses() {
        PositionLookup question = new PositionLookup(List.of(first, second));

        assertThat(question.failed(new Refused(ErrorCode.TIMEOUT, "nobody answered"), failures))
                .isEmpty();

        assertThat(first.needsPosition(RETRY_NANOS - 1)).isFalse();
        assertThat(first.needsPosition(RETRY_NANOS)).isTrue();
        assertThat(second.needsPosition(RETRY_NANOS)).isTrue();
    }

    @Test
    void shouldFindOutWhichPartitionIsAtFault() {
        List<PositionLookup> alone = new PositionLookup(List.of(first, second)).failed(unknown, failures);

        assertThat(alone)
                .extracting(PositionLookup::positions)
                .containsExactlyInAnyOrder(Map.of(P0, Position.end()), Map.of(P1, Position.beginning()));
        assertThat(first.failureToThrow()).isEmpty();
        assertThat(second.failureToThrow()).isEmpty();
        for (PositionLookup question : alone) {
            if (question.positions().containsKey(P0)) {
                assertThat(question.failed(unknown, failures)).isEmpty();
            } else {
                question.completed(Map.of(P1, found(20)), failures);
            }
        }
        assertThat(first.failureToThrow()).contains(unknown);
        assertThat(second.position()).hasValue(20);
    }

    @Test
    void shouldBlameTheOnlyOneThatStillWaits() {
        PositionLookup question = new PositionLookup(List.of(first, second));
        first.seek(Position.offset(3));

        assertThat(question.failed(unknown, failures)).isEmpty();

        assertThat(first.failureToThrow()).isEmpty();
        assertThat(second.failureToThrow()).contains(unknown);
    }

    @Test
    void shouldNotTakeAnOffsetOfAnotherTopicThanWasAssigned() {
        Cursor assigned = new Cursor(P0, new StartPosition(Position.end(), "0a"), FetchFixtures.schedule(), 0);

        new PositionLookup(List.of(assigned)).completed(Map.of(P0, found(70)), failures);

        assertThat(assigned.position()).isEmpty();
        assertThat(assigned.failureToThrow().orElseThrow())
                .hasMessageContaining("0a")
                .hasMessageContaining("0b");
    }

    private static ResolvedOffset found(long offset) {
        return new ResolvedOffset(offset, "0b");
    }

    /** What cursors show is all that matters here. */
    private static final class NoConsequences implements FetchErrorHandler.Listener {
        @Override
        public void leaderFailed(TopicPartition partition, BrokerAddress broker, Failure failure) {}

        @Override
        public void retryIn(long nanos) {}

        @Override
        public void cursorFailed() {}
    }
}

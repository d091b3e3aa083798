package io.flotilla.client.consumer;

import static io.flotilla.client.consumer.FetchFixtures.BROKER;
import static io.flotilla.client.consumer.FetchFixtures.P0;
import static io.flotilla.client.consumer.FetchFixtures.RETRY_NANOS;
import static io.flotilla.client.consumer.FetchFixtures.cursor;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.OutOfRangePolicy;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.Failure;
import io.flotilla.client.transport.LeaderHint;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.OffsetOutOfRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FetchErrorHandlerTest {
    private static final Duration TOPIC_GRACE = Duration.ofSeconds(5);

    private final Cursor cursor = cursor(P0, Position.offset(10));
    private final List<String> consequences = new ArrayList<>();
    private long nowNanos;

    @ParameterizedTest
    @EnumSource(names = {"NOT_LEADER", "BROKER_NOT_AVAILABLE", "STORAGE_FAILURE", "TIMEOUT", "INTERNAL"})
    void shouldAskForAnotherLeaderAndTryAgain(ErrorCode code) {
        failures(OutOfRangePolicy.FAIL).ended(cursor, BROKER, Failure.of(code, "not now"));

        assertThat(consequences).containsExactly("leader failed: " + code, "retry in " + RETRY_NANOS);
        assertThat(cursor.needsStream(RETRY_NANOS - 1)).isFalse();
        assertThat(cursor.needsStream(RETRY_NANOS)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALID_REQUEST", "UNSUPPORTED_VERSION", "CORRUPT_BATCH"})
    void shouldGiveUpWhatNeitherTimeNorAnotherBrokerChanges(ErrorCode code) {
        Failure failure = Failure.of(code, "never");

        failures(OutOfRangePolicy.FAIL).ended(cursor, BROKER, failure);

        assertThat(consequences).containsExactly("gave up");
        assertThat(cursor.failureToThrow()).contains(failure.cause());
        assertThat(cursor.needsStream(Long.MAX_VALUE)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALID_REQUEST", "UNSUPPORTED_VERSION"})
    void shouldGiveUpWhenNoBrokerWouldTakeTheStream(ErrorCode code) {
        failures(OutOfRangePolicy.FAIL).brokerFailed(cursor, BROKER, Failure.of(code, "never"));

        assertThat(consequences).containsExactly("gave up");
    }

    @Test
    void shouldFollowALeaderThatIsNamedAtOnceButOnlyOnce() {
        BrokerAddress other = new BrokerAddress("broker-2", 9094);
        Failure named = new Failure(
                Failure.of(ErrorCode.NOT_LEADER, "ask broker-2").cause(),
                Optional.of(new LeaderHint(P0, 3, Optional.of(other))));
        FetchErrorHandler failures = failures(OutOfRangePolicy.FAIL);

        failures.ended(cursor, BROKER, named);
        failures.ended(cursor, BROKER, named);

        assertThat(consequences)
                .containsExactly(
                        "leader failed: NOT_LEADER",
                        "retry in 0",
                        "leader failed: NOT_LEADER",
                        "retry in " + 2 * RETRY_NANOS);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNKNOWN_TOPIC", "UNKNOWN_PARTITION"})
    void shouldBelieveThatATopicIsGoneOnlyAfterItsGrace(ErrorCode code) {
        FetchErrorHandler failures = failures(OutOfRangePolicy.FAIL);
        Failure unknown = Failure.of(code, "never heard of it");

        failures.ended(cursor, BROKER, unknown);
        nowNanos = TOPIC_GRACE.toNanos() - 1;
        failures.ended(cursor, BROKER, unknown);
        assertThat(consequences).doesNotContain("gave up").contains("leader failed: " + code);

        nowNanos++;
        failures.ended(cursor, BROKER, unknown);
        assertThat(consequences).contains("gave up");
        assertThat(cursor.failureToThrow()).contains(unknown.cause());
    }

    @Test
    void shouldCountTheGraceAgainAfterABrokerKnewTheTopic() {
        FetchErrorHandler failures = failures(OutOfRangePolicy.FAIL);
        Failure unknown = Failure.of(ErrorCode.UNKNOWN_TOPIC, "never heard of it");
        failures.notFound(cursor, unknown.cause());

        cursor.updateHighWatermark(10, nowNanos);
        nowNanos = TOPIC_GRACE.toNanos();
        failures.notFound(cursor, unknown.cause());

        assertThat(consequences).isEmpty();
    }

    @Test
    void shouldTellTheUserWhatToDoAboutAnOffsetThatIsGone() {
        failures(OutOfRangePolicy.FAIL).ended(cursor, BROKER, outOfRange());

        assertThat(consequences).containsExactly("gave up");
        assertThat(cursor.failureToThrow().orElseThrow())
                .isInstanceOf(OffsetOutOfRange.class)
                .hasMessage("orders-0: offset 10 is outside [50, 80]; seek elsewhere, or set outOfRange");
        assertThat(cursor.position()).hasValue(10);
    }

    @Test
    void shouldGoOnAtOnceWhereThePolicySays() {
        failures(OutOfRangePolicy.EARLIEST).ended(cursor, BROKER, outOfRange());
        assertThat(cursor.position()).hasValue(50);
        assertThat(consequences).as("the broker did nothing wrong").containsExactly("retry in 0");

        failures(OutOfRangePolicy.LATEST).ended(cursor, BROKER, outOfRange());
        assertThat(cursor.position()).hasValue(80);
    }

    @Test
    void shouldGiveUpAPositionInATopicThatIsGone() {
        cursor.bindTopicId("0a");

        failures(OutOfRangePolicy.FAIL).topicRecreated(cursor, "0b");

        assertThat(cursor.failureToThrow().orElseThrow())
                .isInstanceOf(OffsetOutOfRange.class)
                .hasMessage("orders-0: offset 10 belongs to the topic with id 0a, which is gone;"
                        + " the name now belongs to id 0b; " + "seek to its beginning, or set outOfRange");
    }

    @ParameterizedTest
    @EnumSource(names = {"EARLIEST", "LATEST"})
    void shouldGoOnAtTheBeginningOfATopicThatTookTheName(OutOfRangePolicy policy) {
        cursor.bindTopicId("0a");

        failures(policy).topicRecreated(cursor, "0b");

        assertThat(cursor.beginLookup()).as("nothing there was read before").contains(Position.beginning());
    }

    @Test
    void shouldLeaveAnAssignedTopicToWhomAssignedIt() {
        Cursor assigned = new Cursor(P0, new StartPosition(Position.offset(10), "0a"), FetchFixtures.schedule(), 0);
        FetchErrorHandler failures = failures(OutOfRangePolicy.EARLIEST);

        failures.topicRecreated(assigned, "0b");
        assertThat(consequences).containsExactly("retry in " + RETRY_NANOS);
        nowNanos = TOPIC_GRACE.toNanos();
        failures.topicRecreated(assigned, "0b");

        assertThat(assigned.position()).hasValue(10);
        assertThat(assigned.failureToThrow()).isPresent();
    }

    private static Failure outOfRange() {
        return new Failure(new OffsetOutOfRange(10, 50, 80), Optional.empty());
    }

    private FetchErrorHandler failures(OutOfRangePolicy policy) {
        return new FetchErrorHandler(policy, TOPIC_GRACE, () -> nowNanos, new FetchErrorHandler.Listener() {
            @Override
            public void leaderFailed(TopicPartition partition, BrokerAddress broker, Failure failure) {
                consequences.add("leader failed: " + failure.code());
            }

            @Override
            public void retryIn(long nanos) {
                consequences.add("retry in " + nanos);
            }

            @Override
            public void cursorFailed() {
                consequences.add("gave up");
            }
        });
    }
}

package io.flotilla.client.consumer;

import static io.flotilla.client.consumer.FetchFixtures.P0;
import static io.flotilla.client.consumer.FetchFixtures.chunk;
import static io.flotilla.client.consumer.FetchFixtures.cursor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.Position;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import org.junit.jupiter.api.Test;

class CursorTest {
    private final LogException failure = new Refused(ErrorCode.CORRUPT_BATCH, "unreadable");

    private final BrokerStream stream = FetchFixtures.stream(new RecordingBroker());

    @Test
    void shouldThrowAFailureOnlyWhenAllInFrontOfItIsReturned() {
        Cursor cursor = attached(Position.offset(0));
        arrive(10);

        cursor.fail(failure);
        assertThat(cursor.failureToThrow()).isEmpty();

        cursor.released();
        assertThat(cursor.failureToThrow()).contains(failure);
        cursor.pause();
        assertThat(cursor.failureToThrow()).as("nobody reads it now").isEmpty();
    }

    @Test
    void shouldReadAgainWhatAPauseHasDropped() {
        Cursor cursor = attached(Position.offset(0));
        BufferedChunk chunk = arrive(10);
        cursor.returnedUpTo(4);

        cursor.pause();

        assertThat(chunk.isCurrent()).isFalse();
        assertThat(cursor.fetchOffset()).isEqualTo(4);
        assertThat(cursor.needsStream(0)).isFalse();
        cursor.resume();
        assertThat(cursor.needsStream(0)).isTrue();
    }

    @Test
    void shouldGoOnLookingForItsPositionWhilePaused() {
        Cursor cursor = cursor(P0, Position.end());
        cursor.beginLookup();
        long asked = cursor.epoch();

        cursor.pause();

        assertThat(cursor.epoch()).as("the answer will count").isEqualTo(asked);
    }

    @Test
    void shouldReturnWhatIsBufferedBeforeItJumps() {
        Cursor cursor = attached(Position.offset(0));
        arrive(10);
        stream.close();

        cursor.resetTo(Position.offset(50));
        assertThat(cursor.position()).hasValue(0);
        assertThat(cursor.needsStream(0)).isFalse();

        cursor.returnedUpTo(10);
        cursor.released();
        assertThat(cursor.position()).hasValue(50);
        assertThat(cursor.needsStream(0)).isTrue();
    }

    @Test
    void shouldReturnAllBehindAJumpBackFromWhereItBegan() {
        Cursor cursor = attached(Position.offset(100));

        cursor.resetTo(Position.offset(40));
        BufferedChunk chunk = stream.received(chunk(P0, 1, 60, 10), 0).orElseThrow();

        assertThat(chunk.startOffset()).isEqualTo(40);
        assertThat(chunk.returnFrom()).isEqualTo(40);
    }

    @Test
    void shouldReadWhereTheUserIsIfWhatIsInFrontOfAJumpIsDropped() {
        Cursor cursor = attached(Position.offset(100));
        arrive(120);
        cursor.resetTo(Position.offset(40));
        cursor.returnedUpTo(110);

        cursor.pause();
        cursor.resume();

        assertThat(cursor.position()).hasValue(110);
        assertThat(cursor.fetchOffset()).isEqualTo(110);
    }

    @Test
    void shouldFindAFailureAgainThatLiesBehindWhatAPauseHasDropped() {
        Cursor cursor = attached(Position.offset(0));
        arrive(10);
        cursor.fail(failure);

        cursor.pause();
        cursor.resume();

        assertThat(cursor.failureToThrow()).isEmpty();
        assertThat(cursor.needsStream(0)).isTrue();
    }

    @Test
    void shouldStopInFrontOfWhatCannotBeRead() {
        Cursor cursor = attached(Position.offset(0));
        BufferedChunk corrupt = arrive(10);
        BufferedChunk behind = arrive(20);
        cursor.returnedUpTo(3);

        cursor.failAtPosition(failure);

        assertThat(corrupt.isCurrent()).isFalse();
        assertThat(behind.isCurrent()).isFalse();
        assertThat(cursor.position()).hasValue(3);
        assertThat(cursor.failureToThrow()).contains(failure);
        assertThat(cursor.needsStream(0)).isFalse();
    }

    @Test
    void shouldForgetItsFailureWhenTheUserSeeksElsewhere() {
        Cursor cursor = cursor(P0, Position.end());
        cursor.fail(failure);
        assertThat(cursor.needsPosition(0)).isFalse();
        assertThatThrownBy(cursor::progressOrThrow).isSameAs(failure);

        cursor.seek(Position.beginning());

        assertThat(cursor.needsPosition(0)).isTrue();
        assertThat(cursor.progressOrThrow()).isEmpty();
    }

    @Test
    void shouldNotReturnAgainWhatWasReturnedBetweenTheParts() {
        Cursor cursor = attached(new Position.AtRecord(10, 15));

        BufferedChunk chunk = arrive(20);

        assertThat(chunk.startOffset()).isEqualTo(10);
        assertThat(chunk.returnFrom()).isEqualTo(15);
        assertThat(cursor.position()).hasValue(10);
    }

    @Test
    void shouldBeAtItsEndOnlyWhileABrokerSaysSo() {
        Cursor cursor = attached(Position.offset(0));
        arrive(10);
        assertThat(cursor.isCaughtUp(1, 100)).isFalse();

        cursor.returnedUpTo(10);

        assertThat(cursor.isCaughtUp(99, 100)).isTrue();
        assertThat(cursor.isCaughtUp(100, 100)).as("heard too long ago").isFalse();
        stream.close();
        assertThat(cursor.isCaughtUp(1, 100)).as("read by nobody").isFalse();
    }

    @Test
    void shouldBeginItsRetriesAgainAfterAWordFromABroker() {
        Cursor cursor = cursor(P0, Position.offset(0));
        assertThat(cursor.retryState.backOff(false, 0)).isEqualTo(FetchFixtures.RETRY_NANOS);
        assertThat(cursor.retryState.backOff(false, 0)).isEqualTo(2 * FetchFixtures.RETRY_NANOS);

        cursor.updateHighWatermark(10, 0);

        assertThat(cursor.retryState.backOff(false, 0)).isEqualTo(FetchFixtures.RETRY_NANOS);
        assertThat(cursor.needsStream(FetchFixtures.RETRY_NANOS - 1)).isFalse();
        assertThat(cursor.needsStream(FetchFixtures.RETRY_NANOS)).isTrue();
    }

    private Cursor attached(Position start) {
        Cursor cursor = cursor(P0, start);
        stream.attach(cursor, "", 1);
        return cursor;
    }

    /** A chunk up to this offset, heard at time 0. */
    private BufferedChunk arrive(long nextOffset) {
        return stream.received(chunk(P0, 1, nextOffset, 10), 0).orElseThrow();
    }
}

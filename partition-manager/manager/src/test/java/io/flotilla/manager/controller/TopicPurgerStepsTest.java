package io.flotilla.manager.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.manager.FakeMetadata;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataCommand.DeleteTopic;
import io.flotilla.metadata.MetadataCommand.PurgeTopic;
import io.flotilla.metadata.MetadataCommand.UndeleteTopic;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.time.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TopicPurgerStepsTest {
    private static final long INTERVAL_MILLIS = 5_000;
    private static final TopicPurgerSettings SETTINGS = new TopicPurgerSettings(
            Duration.ofMillis(INTERVAL_MILLIS), new Backoff(Duration.ofMillis(100), Duration.ofMillis(400)));

    private final FakeMetadata metadata = FakeMetadata.atNewestLevel();
    private long steadyMillis;
    private boolean leads = true;
    private final TopicPurgerSteps purging = new TopicPurgerSteps(metadata, () -> leads, SETTINGS, () -> steadyMillis);

    private long stepAt(long nowMillis) {
        return purging.step(nowMillis, () -> {});
    }

    @Test
    void shouldPurgeWhatIsDueOneAfterTheOtherAndWaitForTheRest() {
        Topic first = metadata.create("first", 1, 3);
        Topic second = metadata.create("second", 1, 3);
        metadata.create("third", 1, 3);
        metadata.change(
                new DeleteTopic("second", 0, 2_000),
                new DeleteTopic("first", 0, 1_000),
                new DeleteTopic("third", 0, 9_000));

        assertThat(stepAt(0)).isEqualTo(1_000);
        assertThat(metadata.submitted()).isEmpty();

        steadyMillis = 2_500;
        stepAt(1);
        stepAt(2);

        assertThat(metadata.submitted())
                .containsExactly(new PurgeTopic(first.id(), 2_500), new PurgeTopic(second.id(), 2_500));
        assertThat(metadata.image().deletedTopics()).hasSize(1);
        assertThat(stepAt(3)).isEqualTo(INTERVAL_MILLIS);
    }

    @Test
    void shouldLeaveItToTheLeaderOfTheMetadata() {
        metadata.create("t", 1, 3);
        metadata.change(new DeleteTopic("t", 0, 1));
        steadyMillis = 2;
        leads = false;

        assertThat(stepAt(0)).isEqualTo(INTERVAL_MILLIS);
        assertThat(metadata.submitted()).isEmpty();

        leads = true;
        stepAt(1);
        assertThat(metadata.submitted()).hasSize(1);
    }

    @Test
    void shouldTryAgainAfterAPause() {
        metadata.create("t", 1, 3);
        metadata.change(new DeleteTopic("t", 0, 1));
        steadyMillis = 2;
        metadata.answerNext(CompletableFuture.failedFuture(new Refused(ErrorCode.NO_QUORUM, "nobody answers")));

        stepAt(0);
        assertThat(stepAt(1)).isEqualTo(100);
        assertThat(metadata.submitted()).hasSize(1);

        stepAt(101);
        assertThat(metadata.image().deletedTopics()).isEmpty();
    }

    @Test
    void shouldLeaveATopicThatIsBack() {
        metadata.create("t", 1, 3);
        metadata.change(new DeleteTopic("t", 0, 1), new UndeleteTopic("t"));
        steadyMillis = 2;

        assertThat(stepAt(0)).isEqualTo(INTERVAL_MILLIS);
        assertThat(metadata.submitted()).isEmpty();
    }

    @Test
    void shouldPurgeEarlyOnlyWhileADiskIsFull() {
        List.of("first", "second").forEach(name -> metadata.create(name, 1, 3));
        String directoryId = metadata.image().broker(1).orElseThrow().directoryId();
        metadata.change(
                new DeleteTopic("second", 0, 90_000),
                new DeleteTopic("first", 0, 60_000),
                new MetadataCommand.ReportDisk(1, directoryId, true));

        stepAt(0);
        stepAt(3_000);
        metadata.change(new MetadataCommand.ReportDisk(1, directoryId, false));
        stepAt(10_000);

        assertThat(metadata.image().deletedTopics().values())
                .extracting(deleted -> deleted.topic().name())
                .containsExactly("second");
    }

    @Test
    void shouldNotDeleteALiveTopicWhoseNameIsTheIdOfADeletedOne() {
        metadata.create("first", 1, 3);
        String id = metadata.image().topic("first").orElseThrow().idText();
        metadata.create(id, 1, 3);
        String directoryId = metadata.image().broker(1).orElseThrow().directoryId();
        metadata.change(new DeleteTopic("first", 0, 60_000), new MetadataCommand.ReportDisk(1, directoryId, true));

        stepAt(0);

        assertThat(metadata.image().topic(id)).isPresent();
        assertThat(metadata.image().deletedTopics()).isEmpty();
    }
}

package io.flotilla.metadata.core;

import static io.flotilla.metadata.Fixtures.brokerWithRoom;
import static io.flotilla.metadata.Fixtures.imageAfter;
import static io.flotilla.metadata.Fixtures.rejected;
import static io.flotilla.metadata.Fixtures.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.MetadataCommand.AddPartitions;
import io.flotilla.metadata.MetadataCommand.DeleteTopic;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.feature.Feature;
import java.util.List;
import org.junit.jupiter.api.Test;

class EarlyPurgeTest {
    private static final long HOUR_MILLIS = 3_600_000;

    /** A broker with capacity for ten replicas has one that is live and nine that are deleted. */
    private static MetadataImage full(int level) {
        MetadataImage image =
                imageAfter(imageAfter(brokerWithRoom(1, 10)).withFeatureLevel(level), topic("live", 1, 1));
        for (String name : List.of("first", "second", "third")) {
            image = imageAfter(image, topic(name, 3, 1), new DeleteTopic(name, image.version(), HOUR_MILLIS));
        }
        return image;
    }

    private static List<String> deletedIn(MetadataImage image) {
        return image.deletedTopics().values().stream()
                .map(deleted -> deleted.topic().name())
                .toList();
    }

    @Test
    void shouldPurgeOnlyTheOldestTopicsThatAreInTheWay() {
        MetadataImage before = full(Feature.EARLY_PURGE.level());

        MetadataImage created = imageAfter(before, topic("new", 4, 1));
        MetadataImage grown = imageAfter(before, new AddPartitions("live", 2));

        assertThat(deletedIn(created)).containsExactly("third");
        assertThat(deletedIn(grown)).containsExactlyInAnyOrder("second", "third");
        assertThat(created.version()).isEqualTo(before.version() + 1);
    }

    @Test
    void shouldPurgeNothingForATopicThatNeverFits() {
        MetadataImage before = full(Feature.EARLY_PURGE.level());

        Applied applied = Transition.apply(before, topic("new", 10, 1));

        assertThat(applied.image()).isSameAs(before);
        assertThat(rejected(before, topic("new", 10, 1)).details()).containsEntry("replicas_room", "9");
    }

    @Test
    void shouldCreateAndDeleteAHundredTimesTheCapacity() {
        MetadataImage image = full(Feature.EARLY_PURGE.level());
        for (int number = 0; number < 1_000; number++) {
            String name = "test-" + number;
            image = imageAfter(image, topic(name, 1, 1), new DeleteTopic(name, image.version(), HOUR_MILLIS));
        }

        assertThat(deletedIn(image)).hasSize(9).contains("test-991", "test-999");
    }

    @Test
    void shouldKeepDeletedTopicsAtTheFifthFeatureLevel() {
        assertThat(rejected(full(5), topic("new", 1, 1)).code()).isEqualTo(ErrorCode.INVALID_PARTITION_COUNT);
    }
}

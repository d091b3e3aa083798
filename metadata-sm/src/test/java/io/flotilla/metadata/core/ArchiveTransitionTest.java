package io.flotilla.metadata.core;

import static io.flotilla.metadata.Fixtures.broker;
import static io.flotilla.metadata.Fixtures.imageAfter;
import static io.flotilla.metadata.Fixtures.rejected;
import static io.flotilla.metadata.Fixtures.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.ImageDelta;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataCommand.AlterTopicConfig;
import io.flotilla.metadata.MetadataCommand.ChangeArchive;
import io.flotilla.metadata.MetadataCommand.CreateTopic;
import io.flotilla.metadata.MetadataCommand.RestoreTopic;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.archive.ArchiveCommand;
import io.flotilla.metadata.archive.ArchiveCommand.Adopt;
import io.flotilla.metadata.archive.ArchiveCommand.BeginRestore;
import io.flotilla.metadata.archive.ArchiveCommand.BeginRound;
import io.flotilla.metadata.archive.ArchiveCommand.CommitPoint;
import io.flotilla.metadata.archive.ArchiveCommand.EndReplay;
import io.flotilla.metadata.archive.ArchiveCommand.ExpirePoints;
import io.flotilla.metadata.archive.ArchiveCommand.FinishRestores;
import io.flotilla.metadata.archive.ArchiveCommand.ForgetSource;
import io.flotilla.metadata.archive.ArchiveCommand.Start;
import io.flotilla.metadata.archive.ArchiveState;
import io.flotilla.metadata.archive.PointName;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.metadata.store.DeltaFormat;
import io.flotilla.metadata.store.ImageFormat;
import io.flotilla.raftlog.feature.Feature;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchiveTransitionTest {
    private static final MetadataImage EMPTY =
            imageAfter(broker(1), broker(2)).withFeatureLevel(Feature.ARCHIVE.level());
    private static final MetadataImage STARTED = after(EMPTY, new Start("", "own", 5));
    private static final BeginRestore RESTORE =
            new BeginRestore("old", point(7, true), Map.of("old", "file:/backup"), 100);

    private static PointName point(long round, boolean complete) {
        return new PointName(round, round - 1, 1_000 * round, 2_000 * round, complete, false);
    }

    /** Sends each command and its result through their encodings. */
    private static MetadataImage applied(MetadataImage before, MetadataCommand command) {
        try {
            assertThat(CommandFormat.decode(CommandFormat.encode(command))).isEqualTo(command);
            MetadataImage image = imageAfter(before, command);
            ImageDelta delta = DeltaFormat.decode(DeltaFormat.encode(ImageDelta.between(before, image)));
            assertThat(delta.applyTo(before).archive()).isEqualTo(image.archive());
            assertThat(ImageFormat.decode(ImageFormat.encode(image)).archive()).isEqualTo(image.archive());
            return image;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static MetadataImage after(MetadataImage before, ArchiveCommand... commands) {
        MetadataImage image = before;
        for (ArchiveCommand command : commands) {
            image = applied(image, new ChangeArchive(command));
        }
        return image;
    }

    private static String refusal(MetadataImage image, ArchiveCommand command) {
        return rejected(image, new ChangeArchive(command)).message();
    }

    private static MetadataImage withPoints(boolean... complete) {
        MetadataImage image = STARTED;
        for (int round = 1; round <= complete.length; round++) {
            image = after(image, new BeginRound(round), new CommitPoint("own", point(round, complete[round - 1])));
        }
        return image;
    }

    private static RestoreTopic restoreOf(String archive, PointName point) {
        return new RestoreTopic(
                topic("copy", 2, 2), new ArchiveState.TopicRestore(archive, point, new UUID(1, 2)), 1_000, 50);
    }

    @Test
    void shouldNeedItsFeatureLevel() {
        assertThat(refusal(EMPTY.withFeatureLevel(5), new Start("", "own", 5))).contains("feature level 6");
    }

    @Test
    void shouldRejectTheRoundAndThePointOfAReplacedLeader() {
        MetadataImage image = after(STARTED, new BeginRound(1), new BeginRound(2));

        assertThat(refusal(image, new BeginRound(2))).contains("does not follow");
        assertThat(refusal(image, new CommitPoint("own", point(1, true)))).contains("has replaced round 1");
    }

    @Test
    void shouldNeverExpireTheNewestCompletePoint() {
        ArchiveState state = after(withPoints(true, true, false, false), new ExpirePoints("own", 9))
                .archive();

        assertThat(LongStream.rangeClosed(1, 5).filter(state::isRetained)).containsExactly(2L, 4L);
    }

    @Test
    void shouldKeepAPointUntilItsTopicIsRestored() {
        RestoreTopic restore = restoreOf("own", point(1, true));

        MetadataImage restoring = after(applied(withPoints(true, true), restore), new ExpirePoints("own", 2));
        MetadataImage restored =
                after(restoring, new FinishRestores(List.of(restore.topic().id())), new ExpirePoints("own", 2));

        assertThat(restoring.archive().isRetained(1)).isTrue();
        assertThat(restored.archive().isRetained(1)).isFalse();
        assertThat(rejected(after(withPoints(true, true), new ExpirePoints("own", 2)), restore)
                        .message())
                .contains("is not available");
    }

    @Test
    void shouldRestoreOnePointOntoAClusterWithoutTopicsAndAllowRepetitions() {
        MetadataImage image = applied(after(STARTED, RESTORE), restoreOf("old", RESTORE.point()));

        assertThat(after(image, RESTORE).version()).isEqualTo(image.version());
        assertThat(image.nextProducerId()).isGreaterThan(1_000_000_000L);
        assertThat(refusal(image, new BeginRestore("old", point(8, true), Map.of(), 0)))
                .contains("was restored from point 7");
        assertThat(refusal(imageAfter(STARTED, topic("orders", 1, 1)), RESTORE)).contains("'orders'");
    }

    @Test
    void shouldAdoptASourceOnlyAfterItsRestore() {
        MetadataImage replaying = after(STARTED, RESTORE);
        MetadataImage adopted = after(replaying, new EndReplay(), new Adopt("old"));

        assertThat(refusal(replaying, new Adopt("old"))).contains("still the only backup");
        assertThat(adopted.archive().sources()).containsEntry("old", new ArchiveState.Source("file:/backup", true));
        assertThat(after(adopted, new ForgetSource("old")).archive().sources()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "cleanup.policy, compact, does not apply to compacted topics",
        "local.retention.ms, 999999999999, keeps more than retention.ms",
        "remote.storage.enable, false, cannot be turned off alone"
    })
    void shouldApplyKafkasRulesToATieredTopic(String key, String value, String message) {
        var tiered = new CreateTopic(new UUID(3, 4), "t", 1, 1, Map.of("remote.storage.enable", "true"));

        assertThat(rejected(imageAfter(STARTED, tiered), new AlterTopicConfig("t", Map.of(key, value), Set.of()))
                        .message())
                .contains(message);
    }
}

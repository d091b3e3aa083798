package io.flotilla.metadata.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.ImageDelta;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.access.AccessChange;
import io.flotilla.metadata.access.AccessDelta;
import io.flotilla.metadata.access.AccessFixtures;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.metadata.store.DeltaFormat;
import io.flotilla.metadata.store.Snapshot;
import io.flotilla.metadata.store.SnapshotFile;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Properties of every history of user, ACL and quota changes. The seed is the parameter. */
class AccessPropertyTest {
    private static final int COMMANDS = 200;
    private static final int CHANGES = 100;
    private static final int MAX_COMMANDS = 100 * CHANGES;

    static LongStream seeds() {
        return LongStream.concat(LongStream.range(0, 5), LongStream.of(new Random().nextLong()));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyChangeSurvivesItsFormatsAndTwiceDoesNoHarm(long seed) throws IOException {
        Random random = new Random(seed);
        MetadataImage image = AccessFixtures.READY;
        for (int n = 0; n < MAX_COMMANDS && image.version() < AccessFixtures.READY.version() + CHANGES; n++) {
            MetadataCommand command = new MetadataCommand.ChangeAccess(AccessFixtures.change(random));
            MetadataImage before = image;
            image = Transition.apply(before, command).image();
            Snapshot snapshot = new Snapshot(new LogPosition(1, n), image);

            assertThat(Transition.apply(image, command).image()).isSameAs(image);
            assertThat(CommandFormat.decode(CommandFormat.encode(command))).isEqualTo(command);
            assertThat(SnapshotFile.decode(SnapshotFile.encode(snapshot))).isEqualTo(snapshot);
            assertThat(sent(before, image).applyTo(before)).isEqualTo(image);
        }
        assertThat(image.version()).isEqualTo(AccessFixtures.READY.version() + CHANGES);
    }

    /** Streams keep their answers while the image has the same rules, also at a broker that is led on by deltas. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void whatDidNotChangeIsNeitherSentNorCopied(long seed) throws IOException {
        Random random = new Random(seed);
        MetadataImage image = AccessFixtures.READY;
        for (int n = 0; n < COMMANDS; n++) {
            MetadataCommand command = random.nextBoolean()
                    ? new MetadataCommand.ChangeAccess(AccessFixtures.change(random))
                    : TransitionPropertyTest.command(random);
            MetadataImage before = image;
            image = Transition.apply(before, command).image();
            ImageDelta delta = sent(before, image);

            if (!(command instanceof MetadataCommand.ChangeAccess access)) {
                assertThat(image.access()).isSameAs(before.access());
                assertThat(delta.access()).isEqualTo(AccessDelta.NONE);
            } else if (access.change() instanceof AccessChange.ChangeAcls rules) {
                assertThat(delta.access().usersSet()).isEmpty();
                assertThat(delta.access().quotasSet()).isEmpty();
                assertThat(rules.add().containsAll(delta.access().aclsAdded())).isTrue();
            }
            if (image.access().acls().equals(before.access().acls())) {
                assertThat(image.access().acls()).isSameAs(before.access().acls());
                assertThat(delta.applyTo(before).access().acls())
                        .isSameAs(before.access().acls());
            }
        }
    }

    private static ImageDelta sent(MetadataImage before, MetadataImage after) throws IOException {
        return DeltaFormat.decode(DeltaFormat.encode(ImageDelta.between(before, after)));
    }
}

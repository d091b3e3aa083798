package io.flotilla.metadata.replica;

import static io.flotilla.metadata.Fixtures.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.access.Access;
import io.flotilla.metadata.access.AccessFixtures;
import io.flotilla.metadata.access.AclAuthorizer;
import io.flotilla.metadata.access.Quotas;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How many images a replica retains. */
class RecentImagesTest {
    private final RecentImages recent = new RecentImages();

    @Test
    void shouldKeepTheLastFewVersions() {
        for (long version = 1; version <= RecentImages.IMAGES_MAX + 1; version++) {
            recent.add(image(version, List.of()));
        }

        assertThat(recent.at(1)).isEmpty();
        assertThat(recent.at(2).orElseThrow().version()).isEqualTo(2);
        assertThat(recent.at(RecentImages.IMAGES_MAX + 1)).isPresent();
        assertThat(recent.at(RecentImages.IMAGES_MAX + 2)).isEmpty();
    }

    @Test
    void shouldKeepExactlyTheLastOfTenTimesAsManyVersions() {
        int count = 10 * RecentImages.IMAGES_MAX;
        for (long version = 1; version <= count; version++) {
            recent.add(image(version, List.of()));
        }

        for (long version = 1; version <= count; version++) {
            assertThat(recent.at(version).map(MetadataImage::version))
                    .isEqualTo(version > count - RecentImages.IMAGES_MAX ? Optional.of(version) : Optional.empty());
        }
    }

    @Test
    void shouldKeepFewerOfLargeImages() {
        int half = (int) RecentImages.TOPICS_MAX / 2;
        List<Topic> topics = IntStream.rangeClosed(0, half)
                .mapToObj(n -> new Topic(new UUID(0, n), "t" + n, 1, Map.of(), List.of()))
                .toList();

        recent.add(image(1, topics));
        recent.add(image(2, topics));

        assertThat(recent.at(1)).isEmpty();
        assertThat(recent.at(2)).isPresent();
    }

    @Test
    void shouldKeepExactlyTheLastImagesThatFitOfTenTimesTheTopics() {
        int topicsPerImage = 5_000;
        long fitting = RecentImages.TOPICS_MAX / topicsPerImage;
        List<Topic> topics = IntStream.range(0, topicsPerImage)
                .mapToObj(n -> new Topic(new UUID(0, n), "t" + n, 1, Map.of(), List.of()))
                .toList();
        MetadataImage image = image(0, topics);

        for (long version = 1; version <= 10 * fitting; version++) {
            image = image.with(Access.NONE);
            recent.add(image);
        }

        for (long version = 1; version <= 10 * fitting; version++) {
            assertThat(recent.at(version).isPresent()).as("version %d", version).isEqualTo(version > 9 * fitting);
        }
    }

    @Test
    void shouldKeepFewerOfImagesWithManyRules() {
        AclAuthorizer aclAuthorizer = AclAuthorizer.of(IntStream.range(0, 5_000)
                .mapToObj(n -> AccessFixtures.reading("ann", "t" + n))
                .toList());
        Access access = new Access(Access.NONE.users(), aclAuthorizer, Quotas.NONE);

        for (long version = 1; version <= 41; version++) {
            recent.add(image(version, List.of()).withLoadedAccess(access));
        }

        assertThat(recent.at(1)).isEmpty();
        assertThat(recent.at(2)).isPresent();
    }

    private static MetadataImage image(long version, Collection<Topic> topics) {
        return MetadataImage.of(CLUSTER, version, 0, List.of(), topics);
    }
}

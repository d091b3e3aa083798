package io.flotilla.raftlog.feature;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FeatureTest {
    @ParameterizedTest(name = "level {0}")
    @CsvSource({
        "1, TOPICS",
        "2, CLASSIC_GROUPS CLUSTER_TIME KAFKA_LISTENER PRODUCER_EXPIRY WRITE_AHEAD_LOG",
        "3, COMPACTION KAFKA_TOPIC_SETTINGS LARGE_BATCHES",
        "4, ACCESS_CONTROL",
        "5, ANY_FIRST_SEQUENCE ASSIGNED_REPLICAS COMPRESSED_COMPACTION FOLLOWER_FETCHING GROUP_MIGRATION"
                + " KAFKA_BATCH_RULES KAFKA_GROUP_RULES KAFKA_SETTING_VALUES MANY_GROUPS MANY_PARTITIONS"
                + " NAMED_KAFKA_LISTENERS OPERATION_HISTORY_BY_END RECOVERY_WITHOUT_SURVIVOR RUNTIME_SETTINGS"
                + " SEGMENT_RESIZING TRANSACTIONS"
    })
    void shouldKeepTheFeaturesOfAReleasedLevel(int level, String released) {
        assertThat(Feature.values())
                .filteredOn(feature -> feature.level() == level)
                .extracting(Feature::name)
                .as("feature level %d is released; a new format or rule needs level 6", level)
                .containsExactlyInAnyOrder(released.split(" ", -1));
    }
}

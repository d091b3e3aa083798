package io.flotilla.mirror.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.TopicDescription;
import io.flotilla.mirror.source.SourceSetting;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SettingRulesTest {
    private static final TopicDescription TARGET = new TopicDescription(
            "t",
            "",
            3,
            Map.of("segment.ms", "5"),
            List.of(),
            Map.of("retention.ms", "86400000", "cleanup.policy", "delete", "segment.bytes", "1"));

    private static SourceSetting setting(String value, SourceSetting.Origin origin) {
        return new SourceSetting(value, origin);
    }

    @Test
    void shouldCopyATopicsOwnSettingsExceptThrottles() {
        Map<String, SourceSetting> source = Map.of(
                "cleanup.policy", setting("delete", SourceSetting.Origin.TOPIC),
                "segment.ms", setting("5", SourceSetting.Origin.TOPIC),
                "leader.replication.throttled.replicas", setting("0:1", SourceSetting.Origin.TOPIC));

        assertThat(SettingRules.changes(source, Map.of(), TARGET)).isEqualTo(Map.of("cleanup.policy", "delete"));
    }

    @Test
    void shouldCopyOnlyTheDefaultsThatClientsWouldNotice() {
        Map<String, SourceSetting> source = Map.of(
                "retention.ms", setting("604800000", SourceSetting.Origin.BUILT_IN),
                "cleanup.policy", setting("delete", SourceSetting.Origin.BROKER),
                "message.timestamp.type", setting("LogAppendTime", SourceSetting.Origin.BROKER),
                "compression.type", setting("producer", SourceSetting.Origin.BUILT_IN),
                "segment.bytes", setting("2", SourceSetting.Origin.BROKER));

        assertThat(SettingRules.changes(source, Map.of(), TARGET))
                .isEqualTo(Map.of("retention.ms", "604800000", "message.timestamp.type", "LogAppendTime"));
    }

    @Test
    void shouldFollowASettingThatTheSourceRemoves() {
        Map<String, SourceSetting> now = Map.of("segment.ms", setting("9", SourceSetting.Origin.BUILT_IN));

        assertThat(SettingRules.changes(now, Map.of(), TARGET)).isEmpty();
        assertThat(SettingRules.changes(now, Map.of("segment.ms", setting("5", SourceSetting.Origin.TOPIC)), TARGET))
                .isEqualTo(Map.of("segment.ms", "9"));
    }
}

package io.flotilla.metadata.core;

import io.flotilla.metadata.MetadataCommand.AlterTopicConfig;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome.Rejected;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.TopicConfig;
import io.flotilla.metadata.core.setting.LegacySettingRules;
import io.flotilla.metadata.core.setting.TieringRules;
import io.flotilla.metadata.setting.TopicSetting;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.text.NearestName;
import io.flotilla.raftlog.feature.Feature;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Validates a topic's settings at creation, and alters them later. */
final class ConfigRules {
    /** Ends the message about a value that a cluster at feature level 5 would accept. */
    private static final String UPGRADE = ", or run 'flotilla cluster upgrade' once every broker has this release";

    private ConfigRules() {}

    /**
     * Returns the rejection for the first invalid setting, or empty if all are valid.
     *
     * @param changed the new settings; the others were accepted earlier
     */
    static Optional<Rejected> validate(
            Map<String, String> config, Map<String, String> changed, int replicationFactor, int featureLevel) {
        for (Map.Entry<String, String> entry : new TreeMap<>(changed).entrySet()) {
            String key = entry.getKey();
            Optional<TopicSetting> setting = TopicConfig.ofKey(key, featureLevel);
            if (setting.isEmpty()) {
                return Optional.of(unknown(key, featureLevel));
            }
            // Feature level 5 adds Kafka's values. Those of earlier levels remain valid, even if they mean nothing.
            Optional<String> byKafka = setting.get().validate(entry.getValue());
            Optional<String> earlier = LegacySettingRules.validate(setting.get(), entry.getValue(), replicationFactor);
            Optional<String> fault = Feature.KAFKA_SETTING_VALUES.isEnabledAt(featureLevel)
                    ? byKafka.filter(why -> earlier.isPresent())
                    : earlier.map(why -> byKafka.isEmpty() ? why + UPGRADE : why);
            if (fault.isPresent()) {
                return Optional.of(new Rejected(
                        ErrorCode.INVALID_CONFIG, fault.get(), Map.of("config", key, "value", entry.getValue())));
            }
        }
        TopicSetting size = TopicConfig.MAX_MESSAGE_BYTES;
        if (!Feature.LARGE_BATCHES.isEnabledAt(featureLevel) && size.numberIn(config) > size.defaultNumber()) {
            return Optional.of(needs(
                    Feature.LARGE_BATCHES,
                    size.key(),
                    size.key() + " " + size.numberIn(config) + ", as any above " + size.defaultValue() + ",",
                    featureLevel));
        }
        return Feature.KAFKA_SETTING_VALUES.isEnabledAt(featureLevel)
                ? lags(config)
                : messageBytes(config).or(() -> lags(config));
    }

    private static Rejected unknown(String key, int featureLevel) {
        Optional<TopicSetting> newer = TopicConfig.ofKey(key);
        if (newer.isPresent()) {
            return needs(newer.get().storedWith(), key, key, featureLevel);
        }
        String remedy = NearestName.of(key, TopicConfig.keys())
                .map(nearest -> "did you mean '" + nearest + "'?")
                .orElse("they have " + String.join(", ", TopicConfig.keys()));
        return new Rejected(
                ErrorCode.INVALID_CONFIG, "topics have no setting '" + key + "'; " + remedy, Map.of("config", key));
    }

    private static Rejected needs(Feature feature, String key, String what, int featureLevel) {
        return new Rejected(
                ErrorCode.INVALID_CONFIG,
                what + " needs " + feature.requirementAt(featureLevel),
                Map.of("config", key));
    }

    static Optional<Rejected> lags(Map<String, String> config) {
        TopicSetting least = TopicConfig.MIN_COMPACTION_LAG_MS;
        TopicSetting most = TopicConfig.MAX_COMPACTION_LAG_MS;
        return least.numberIn(config) <= most.numberIn(config)
                ? Optional.empty()
                : Optional.of(new Rejected(
                        ErrorCode.INVALID_CONFIG,
                        least.key() + " " + least.numberIn(config) + " is above " + most.key() + " "
                                + most.numberIn(config) + "; lower one or raise the other",
                        Map.of("config", least.key())));
    }

    private static Optional<Rejected> messageBytes(Map<String, String> config) {
        String key = TopicConfig.MAX_MESSAGE_BYTES.key();
        long segmentBytes = TopicConfig.SEGMENT_BYTES.numberIn(config);
        long messageBytes = TopicConfig.MAX_MESSAGE_BYTES.numberIn(config);
        if (!config.containsKey(key) || messageBytes <= segmentBytes) {
            return Optional.empty();
        }
        return Optional.of(new Rejected(
                ErrorCode.INVALID_CONFIG,
                key + " " + messageBytes + " is above segment.bytes " + segmentBytes
                        + ", so the largest batch would not fit a segment; lower one or raise the other" + UPGRADE,
                Map.of("config", key, "value", Long.toString(messageBytes))));
    }

    /** Idempotent. */
    static Applied alter(MetadataImage before, AlterTopicConfig command) {
        Optional<Topic> topic = before.topic(command.topicName());
        if (topic.isEmpty()) {
            return Applied.rejected(before, DeletionRules.unknownTopic(before, command.topicName()));
        }
        Map<String, String> config = new TreeMap<>(topic.get().config());
        config.putAll(command.set());
        config.keySet().removeAll(command.remove());
        Optional<Rejected> refusal = validate(command, before.featureLevel())
                .or(() -> validate(config, command.set(), topic.get().replicationFactor(), before.featureLevel()))
                .or(() -> before.supports(Feature.SEGMENT_RESIZING)
                        ? Optional.empty()
                        : segmentBytes(topic.get(), config));
        if (refusal.isPresent()) {
            return Applied.rejected(before, refusal.get());
        }
        Set<String> brokerKeys = new HashSet<>(topic.get().layers().brokerKeys());
        brokerKeys.removeAll(command.set().keySet());
        brokerKeys.addAll(command.brokerKeys());
        Topic altered = topic.get().withLayers(topic.get().layers().withStored(config, brokerKeys));
        refusal = TieringRules.validate(before, topic.get().effectiveConfig(), altered.effectiveConfig());
        if (refusal.isPresent()) {
            return Applied.rejected(before, refusal.get());
        }
        MetadataImage after = altered.equals(topic.get()) ? before : before.with(List.of(altered));
        return Applied.accepted(after, new Result.TopicConfigAltered(altered));
    }

    /**
     * Replicas' files are byte-identical because all roll their segments at the same size. Below feature level 5 a
     * partition's log has no entry that changes it.
     */
    private static Optional<Rejected> segmentBytes(Topic topic, Map<String, String> changed) {
        TopicSetting setting = TopicConfig.SEGMENT_BYTES;
        long present = setting.numberIn(topic.config());
        long wanted = setting.numberIn(changed);
        if (wanted == present) {
            return Optional.empty();
        }
        return Optional.of(new Rejected(
                ErrorCode.INVALID_CONFIG,
                setting.key() + " of topic '" + topic.name() + "' stays " + present + " and cannot become " + wanted
                        + ": the files of all replicas are divided by it from the first record on; create another topic"
                        + " with the size you want" + UPGRADE,
                Map.of("topic", topic.name(), "config", setting.key(), "value", Long.toString(wanted))));
    }

    private static Optional<Rejected> validate(AlterTopicConfig command, int featureLevel) {
        if (command.set().isEmpty() && command.remove().isEmpty()) {
            return Optional.of(new Rejected(
                    ErrorCode.INVALID_REQUEST,
                    "no setting of topic '" + command.topicName() + "' is to change; name one to set or to remove",
                    Map.of("topic", command.topicName())));
        }
        for (String key : command.remove()) {
            if (TopicConfig.ofKey(key, featureLevel).isEmpty()) {
                return Optional.of(unknown(key, featureLevel));
            }
            if (command.set().containsKey(key)) {
                return Optional.of(new Rejected(
                        ErrorCode.INVALID_REQUEST,
                        "setting '" + key + "' of topic '" + command.topicName()
                                + "' is both set and removed; do one of them",
                        Map.of("topic", command.topicName(), "config", key)));
            }
        }
        return Optional.empty();
    }
}

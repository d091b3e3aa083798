package io.flotilla.cli.topic;

import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.View;
import io.flotilla.client.TopicDescription;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A planned change to one topic setting.
 *
 * @param before the current effective value; empty if unknown
 * @param after  the effective value after the change; empty if unknown
 */
record TopicConfigChange(String topic, String key, String before, String after) {
    private static final String RETENTION = "retention.";
    private static final long UNLIMITED = -1;

    static final View<TopicConfigChange> VIEW = View.plain(
            "TopicSettingChange",
            TopicConfigChange::key,
            TopicConfigChange::fields,
            List.of(
                    Column.text("TOPIC", TopicConfigChange::topic),
                    Column.text("SETTING", TopicConfigChange::key),
                    Column.text("FROM", change -> orDash(change.before())),
                    Column.text("TO", change -> orDash(change.after()))));

    private static String orDash(String value) {
        return value.isEmpty() ? "-" : value;
    }

    @SuppressWarnings("NullAway") // the tree holds null for JSON's null
    private static Map<String, Object> fields(TopicConfigChange change) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("topic", change.topic());
        fields.put("setting", change.key());
        fields.put("from", change.before().isEmpty() ? null : change.before());
        fields.put("to", change.after().isEmpty() ? null : change.after());
        return fields;
    }

    /** Returns the settings that differ between the current and the planned topic, sorted by name. */
    static List<TopicConfigChange> between(TopicDescription before, TopicDescription after) {
        Map<String, String> old = effectiveConfig(before);
        Map<String, String> changed = effectiveConfig(after);
        SortedSet<String> keys = new TreeSet<>(old.keySet());
        keys.addAll(changed.keySet());
        List<TopicConfigChange> changes = new ArrayList<>();
        for (String key : keys) {
            String from = old.getOrDefault(key, "");
            String to = changed.getOrDefault(key, "");
            if (!from.equals(to)) {
                changes.add(new TopicConfigChange(before.name(), key, from, to));
            }
        }
        return changes;
    }

    private static Map<String, String> effectiveConfig(TopicDescription topic) {
        Map<String, String> settings = new TreeMap<>(topic.defaults());
        settings.putAll(topic.config());
        return settings;
    }

    /** Whether a setting limits retention by time or by size. */
    static boolean isRetention(String key) {
        return key.startsWith(RETENTION);
    }

    /** Whether the change reduces retention, so that records may be deleted permanently. */
    boolean dropsRecords() {
        if (!isRetention(key) || before.isEmpty() || after.isEmpty()) {
            return false;
        }
        long from = Long.parseLong(before);
        long to = Long.parseLong(after);
        return to != UNLIMITED && (from == UNLIMITED || to < from);
    }
}

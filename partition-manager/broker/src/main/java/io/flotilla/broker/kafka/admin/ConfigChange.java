package io.flotilla.broker.kafka.admin;

import io.flotilla.metadata.setting.TextValues;
import io.flotilla.metadata.setting.TopicSetting;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a request makes to the settings of one resource.
 *
 * @param replaces whether all other settings are removed, as AlterConfigs does
 */
record ConfigChange(byte type, String name, List<Edit> edits, boolean replaces) {
    static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;
    private static final byte SUBTRACT = 3;

    /** One operation on one setting, by Kafka's codes. */
    record Edit(String key, byte operation, @Nullable String value) {}

    /** @throws Refused INVALID_REQUEST if a setting occurs twice, lacks its value, or has an unknown operation */
    void validate() {
        Set<String> seen = new HashSet<>();
        for (Edit edit : edits) {
            if (!seen.add(edit.key())) {
                throw invalid("setting " + edit.key() + " is named twice; name it once");
            }
            if (edit.operation() != DELETE && edit.value() == null) {
                throw invalid("setting " + edit.key() + " has no value; give it one, or delete it");
            }
            if (edit.operation() < SET
                    || edit.operation() > (type == ConfigResources.BROKER_LOGGER ? DELETE : SUBTRACT)) {
                throw invalid("setting " + edit.key() + " has no operation " + edit.operation() + "; set or delete it");
            }
        }
    }

    private static Refused invalid(String message) {
        return new Refused(ErrorCode.INVALID_REQUEST, message);
    }

    /**
     * Returns the new values.
     *
     * @param present the values that lists are changed from
     * @param settingOf finds the topic setting that defines a setting's type and default
     * @throws Refused INVALID_CONFIG for an APPEND or SUBTRACT on a setting that is not a list
     */
    Map<String, String> set(Map<String, String> present, Function<String, Optional<TopicSetting>> settingOf) {
        Map<String, String> values = new HashMap<>();
        for (Edit edit : edits) {
            String value = edit.value();
            if (edit.operation() == DELETE || value == null) {
                continue;
            }
            values.put(
                    edit.key(),
                    edit.operation() == SET ? value : changedList(edit, value, present, settingOf.apply(edit.key())));
        }
        return values;
    }

    private static String changedList(
            Edit edit, String value, Map<String, String> present, Optional<TopicSetting> setting) {
        TopicSetting list = setting.filter(known -> known.values().type() == TextValues.Type.LIST)
                .orElseThrow(
                        () -> new Refused(ErrorCode.INVALID_CONFIG, edit.key() + " is not a list; set or delete it"));
        Set<String> items =
                new LinkedHashSet<>(TextValues.itemsOf(present.getOrDefault(edit.key(), list.defaultValue())));
        TextValues.itemsOf(list.normalize(value)).forEach(edit.operation() == APPEND ? items::add : items::remove);
        return String.join(",", items);
    }

    /** Returns the names of the settings to remove, given those that the resource has. */
    Set<String> removed(Collection<String> present) {
        Set<String> names = new HashSet<>(replaces ? present : List.of());
        for (Edit edit : edits) {
            if (edit.operation() == DELETE) {
                names.add(edit.key());
            } else {
                names.remove(edit.key());
            }
        }
        return names;
    }
}

package io.flotilla.metadata.setting;

import com.google.errorprone.annotations.CheckReturnValue;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.text.UnclearText;
import io.flotilla.raftlog.feature.Feature;
import java.util.Map;
import java.util.Optional;
import lombok.AccessLevel;
import lombok.With;

/**
 * The declaration of a topic setting.
 *
 * @param key its name in requests and output
 * @param storedWith without this feature a topic cannot have the setting
 * @param feature without this feature the setting has no effect; the code that uses the setting must check it
 * @param brokerName the broker setting that is its default, and can be changed at run time
 * @param inBrokerFile whether a broker also reads that default at startup
 * @param description its meaning in the manual; empty if it is stored and shown, and has no effect
 */
@CheckReturnValue
public record TopicSetting(
        String key,
        SettingValues values,
        String defaultValue,
        Feature storedWith,
        @With Feature feature,
        @With(AccessLevel.PRIVATE) Optional<String> brokerName,
        @With(AccessLevel.PRIVATE) boolean inBrokerFile,
        @With Listing listing,
        @With String description) {
    /** Which clients see the default in the description of a topic that does not set a value. */
    public enum Listing {
        ALL_CLIENTS,
        /** Kafka's clients, and Flotilla's if the topic is compacted. */
        IF_COMPACTED,
        KAFKA_CLIENTS,
        NONE
    }

    /** @param defaultValue a string, a number or a boolean */
    public static TopicSetting setting(String key, SettingValues values, Object defaultValue, Feature feature) {
        String text = defaultValue.toString();
        return new TopicSetting(key, values, text, feature, feature, Optional.empty(), false, Listing.ALL_CLIENTS, "");
    }

    /** Names a default that can be set in a broker's file and at run time. */
    public TopicSetting withBrokerDefault(String name) {
        return withRuntimeDefault(name).withInBrokerFile(true);
    }

    /** Names a default that can be set only at run time. */
    public TopicSetting withRuntimeDefault(String name) {
        return withBrokerName(Optional.of(name));
    }

    public boolean hasEffect() {
        return !description.isEmpty();
    }

    /**
     * Returns the stored form of what a user wrote.
     *
     * @throws Refused INVALID_CONFIG if it cannot be parsed
     */
    public String normalize(String written) {
        try {
            return values.normalize(written);
        } catch (UnclearText unclear) {
            Map<String, String> details = Map.of("config", key, "value", written);
            throw new Refused(ErrorCode.INVALID_CONFIG, key + ": " + unclear.getMessage(), details, unclear);
        }
    }

    /** Returns an error message if a value in its stored form is invalid. */
    public Optional<String> validate(String value) {
        return values.validate(value).map(fault -> key + " " + fault);
    }

    /** Returns the value among a topic's settings, or else the default. */
    public String in(Map<String, String> config) {
        return config.getOrDefault(key, defaultValue);
    }

    /** Like {@link #in}, for a boolean. */
    public boolean isTrueIn(Map<String, String> config) {
        return in(config).equals("true");
    }

    /** Like {@link #in}, for an integer. */
    public long numberIn(Map<String, String> config) {
        String value = config.get(key);
        return value == null ? defaultNumber() : values.number(value).orElseGet(this::defaultNumber);
    }

    public long defaultNumber() {
        return Long.parseLong(defaultValue);
    }
}

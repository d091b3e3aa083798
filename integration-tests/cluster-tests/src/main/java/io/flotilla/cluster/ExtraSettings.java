package io.flotilla.cluster;

import java.util.Map;
import java.util.TreeMap;

/**
 * Additional settings for all brokers of a suite, given in a system property. The suite's own settings override them.
 */
public final class ExtraSettings {
    /** Holds {@code name=value} pairs separated by spaces. */
    private static final String PROPERTY = "flotilla.broker.settings";

    private ExtraSettings() {}

    /** Returns the additional settings merged with a suite's own. */
    public static Map<String, String> with(Map<String, String> own) {
        Map<String, String> settings = new TreeMap<>();
        for (String word : System.getProperty(PROPERTY, "").strip().split("\\s+")) {
            int separator = word.indexOf('=');
            if (separator > 0) {
                settings.put(word.substring(0, separator), word.substring(separator + 1));
            } else if (!word.isEmpty()) {
                throw new IllegalArgumentException(PROPERTY + " has '" + word + "'; write name=value");
            }
        }
        settings.putAll(own);
        return settings;
    }
}

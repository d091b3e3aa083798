package io.flotilla.cluster;

import java.util.Map;
import java.util.TreeMap;

/** Whoever runs a suite can give all its brokers more settings, by a system property; the suite's own go before them. */
public final class ExtraSettings {
    /** Holds {@code name=value}, separated by spaces. */
    private static final String PROPERTY = "flotilla.broker.settings";

    private ExtraSettings() {}

    /** Returns the extra settings together with a suite's own. */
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

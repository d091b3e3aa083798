package io.flotilla.mirror.source;

/** The value in force of one of a source topic's settings, and where it comes from. */
public record SourceSetting(String value, Origin origin) {
    /** Who has chosen the value. */
    public enum Origin {
        TOPIC,
        BROKER,
        BUILT_IN
    }
}

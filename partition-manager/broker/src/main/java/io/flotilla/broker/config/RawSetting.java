package io.flotilla.broker.config;

import java.util.Optional;

/**
 * A setting as it was written, before parsing.
 *
 * @param value the literal text
 * @param origin where it was written, for messages
 * @param fault why the value is invalid, if reading it already showed that
 */
record RawSetting(String name, String value, Source source, String origin, Optional<ConfigProblem> fault) {
    RawSetting(String name, String value, Source source, String origin) {
        this(name, value, source, origin, Optional.empty());
    }
}

package io.flotilla.broker.config;

import java.util.Optional;

/**
 * A setting as it was written, before parsing.
 *
 * @param value the literal text
 * @param origin where it was written, for messages
 * @param fault why the value is invalid, if reading it already showed that
 */
record RawSetting(String name, String value, RawSetting.Source source, String origin, Optional<ConfigProblem> fault) {
    RawSetting(String name, String value, Source source, String origin) {
        this(name, value, source, origin, Optional.empty());
    }

    /** Where a setting's text comes from, which determines what must be stripped from it. */
    enum Source {
        /** A properties file may contain quotation marks, comments, and characters that editors and spreadsheets add. */
        FILE,
        /** A flag or environment variable has no comments, but may still contain quotation marks. */
        SHELL,
        /** A value from a program is taken literally. */
        PROGRAM
    }
}

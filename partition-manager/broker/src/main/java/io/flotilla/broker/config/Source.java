package io.flotilla.broker.config;

/** Where a setting's text comes from, which determines what must be stripped from it. */
enum Source {
    /** A properties file may contain quotation marks, comments, and characters that editors and spreadsheets add. */
    FILE,
    /** A flag or environment variable has no comments, but may still contain quotation marks. */
    SHELL,
    /** A value from a program is taken literally. */
    PROGRAM
}

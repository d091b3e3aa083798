package io.flotilla.chaos.history;

/** The outcome of a call, as in Jepsen. A history has it in lowercase. */
public enum Outcome {
    /** It has definitely happened. */
    OK,
    /** It has definitely not happened: only errors that say so count, as those of validation and fencing. */
    FAIL,
    /** It may have happened, or may yet: timeouts, lost connections, errors that are not known. */
    INFO
}

package io.flotilla.broker.config;

/**
 * A problem that prevents a broker from starting.
 *
 * @param why    what is wrong, with the values at fault
 * @param remedy what to do about it
 */
public record ConfigProblem(String why, String remedy) {
    private static final String SEPARATOR = "; ";

    /**
     * Splits a message of the form {@code what is wrong; what to do} at its last semicolon.
     *
     * @param otherwise the remedy if the message names none
     */
    public static ConfigProblem of(String message, String otherwise) {
        int end = message.lastIndexOf(SEPARATOR);
        return end < 0
                ? new ConfigProblem(message, otherwise)
                : new ConfigProblem(message.substring(0, end), message.substring(end + SEPARATOR.length()));
    }

    /** Joins both parts into one sentence. */
    @Override
    public String toString() {
        return why + SEPARATOR + remedy;
    }
}

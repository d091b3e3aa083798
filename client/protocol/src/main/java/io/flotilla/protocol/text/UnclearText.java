package io.flotilla.protocol.text;

/** Thrown for a text that is invalid or ambiguous. The message is meant for the user who wrote it. */
public final class UnclearText extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /**
     * @param problem completes a sentence that begins with the text, and says what to write instead
     */
    UnclearText(String text, String problem) {
        super("'" + text + "' " + problem);
    }
}

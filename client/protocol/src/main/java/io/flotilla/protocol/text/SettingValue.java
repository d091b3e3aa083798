package io.flotilla.protocol.text;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Removes the white space and quotation marks that editors, shells and spreadsheets put around a setting's value, and
 * rejects an ambiguous value. No message repeats the value, which may be a password.
 */
public final class SettingValue {
    /** Opening quotation marks and what closes them. */
    private static final Map<Character, String> QUOTES = Map.of('"', "\"", '\'', "'", '“', "”", '„', "“”", '‘', "’");

    private static final String STRAIGHT_QUOTES = "\"'";

    /** Characters without a width, which text copied from pages and documents carries. */
    private static final String INVISIBLE = "\uFEFF\u200B\u200E\u200F\u2060";

    private static final Pattern COMMENT = Pattern.compile("\\s#");

    private SettingValue() {}

    /**
     * Quotation marks protect what is between them: it belongs to the value, whatever it looks like.
     *
     * @param fromFile whether the value is from a file, where {@code #} could begin a comment
     * @throws IllegalArgumentException saying what is wrong with {@code written}, and the remedy
     */
    public static String of(String written, boolean fromFile) {
        String text = trim(written);
        boolean quoted = isQuoted(text);
        String value = quoted ? trim(unquote(text)) : text;
        if (!quoted || value.indexOf(text.charAt(text.length() - 1)) >= 0) { // the marks may be those of two texts
            requireNothingBehind(value, fromFile);
        }
        if (!quoted && hasQuoteAtAnEnd(text)) {
            throw new IllegalArgumentException(
                    "it has a quotation mark at one end only; remove that, or put the whole value"
                            + " in quotation marks if it belongs there");
        }
        value.chars().filter(Character::isISOControl).findFirst().ifPresent(control -> {
            throw new IllegalArgumentException(String.format(
                    "it holds the control character U+%04X, as the backslashes of a Windows path yield; write / in a path,"
                            + " and \\\\ for a backslash",
                    control));
        });
        return value;
    }

    /** Removes the blanks and quotation marks around a value, and keeps everything between the marks. */
    public static String unquote(String written) {
        String text = trim(written);
        return isQuoted(text) ? text.substring(1, text.length() - 1) : text;
    }

    /** Whether a value from a file has a {@code #} after a blank that no quotation marks protect. */
    public static boolean mayEndInComment(String written) {
        String text = trim(written);
        return !isQuoted(text) && COMMENT.matcher(text).find();
    }

    private static void requireNothingBehind(String value, boolean fromFile) {
        if (fromFile && COMMENT.matcher(value).find()) {
            throw new IllegalArgumentException(
                    "a comment after a value is read as part of it; put it on a line of its own, which begins with #,"
                            + " or the value in quotation marks if # belongs to it");
        }
        if (hasSeparatorAtItsEnd(value)) {
            throw new IllegalArgumentException("it ends in '" + value.charAt(value.length() - 1)
                    + "'; remove that, or put" + " the value in quotation marks if it belongs there");
        }
    }

    /** The text that {@link #of} reads as the value when it stands in a file. */
    public static String inFile(String value) {
        boolean clear = !COMMENT.matcher(value).find()
                && !hasSeparatorAtItsEnd(value)
                && !hasQuoteAtAnEnd(value)
                && trim(value).equals(value);
        String mark = value.contains("\"") ? "'" : "\"";
        return clear ? value : mark + value + mark;
    }

    /** The text without blanks of any kind around it. */
    public static String trim(String text) {
        int begin = 0;
        int end = text.length();
        while (begin < end && isBlank(text.charAt(begin))) {
            begin++;
        }
        while (begin < end && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(begin, end);
    }

    private static boolean isBlank(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || INVISIBLE.indexOf(c) >= 0;
    }

    private static boolean isQuoted(String text) {
        return text.length() > 1
                && QUOTES.getOrDefault(text.charAt(0), "").indexOf(text.charAt(text.length() - 1)) >= 0;
    }

    private static boolean hasQuoteAtAnEnd(String text) {
        return !text.isEmpty()
                && (QUOTES.containsKey(text.charAt(0)) || STRAIGHT_QUOTES.indexOf(text.charAt(text.length() - 1)) >= 0);
    }

    private static boolean hasSeparatorAtItsEnd(String text) {
        return text.endsWith(",") || text.endsWith(";");
    }
}

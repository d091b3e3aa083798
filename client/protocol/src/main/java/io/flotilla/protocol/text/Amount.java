package io.flotilla.protocol.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A number followed by a unit, which is the form of both durations and sizes.
 *
 * @param number 0 or more
 * @param unit as written; empty if there is none
 */
record Amount(BigDecimal number, String unit) {
    /** Accepts Unicode white space, which text that is copied from web pages and spreadsheets contains. */
    private static final Pattern FORM =
            Pattern.compile("(?U)\\s*([0-9]{1,19}(?:\\.[0-9]{1,9})?)(?![0-9.])\\s*(\\p{L}*)\\s*");

    private static final Pattern WITH_COMMA = Pattern.compile(".*[0-9],[0-9].*");

    /**
     * Parses a sequence of amounts.
     *
     * @param problem the message for a text that has another form
     * @return one or more
     * @throws UnclearText if the text has another form
     */
    static List<Amount> listIn(String text, String problem) {
        if (WITH_COMMA.matcher(text).matches()) {
            throw new UnclearText(
                    text,
                    "has a comma, which could separate thousands or decimals; write 1.5 for one and a half,"
                            + " 1000 for a thousand");
        }
        Matcher form = FORM.matcher(text);
        List<Amount> amounts = new ArrayList<>();
        int end = 0;
        while (end < text.length() && form.region(end, text.length()).lookingAt()) {
            amounts.add(new Amount(new BigDecimal(form.group(1)), form.group(2)));
            end = form.end();
        }
        if (amounts.isEmpty() || end < text.length()) {
            throw new UnclearText(text, problem);
        }
        return amounts;
    }

    String lowerCaseUnit() {
        return unit.toLowerCase(Locale.ROOT);
    }
}

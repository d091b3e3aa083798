package io.flotilla.protocol.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Estimates the size of an RE2 program without compiling it. The compiler expands counted repetitions, so nested ones
 * exhaust memory before the program can be measured. The estimate is never below half the real size, and is arbitrary for
 * a malformed pattern.
 */
public final class ProgramSize {
    private static final String ESCAPE = "\\\\(?:[pPx]\\{[^}]*\\}|[pP].|x..|[0-7]{1,3}|.)";
    private static final String CHARACTER = "(?:" + ESCAPE + "|.)";

    private static final Pattern QUOTATION = token("\\\\Q(.*?)(?:\\\\E|\\z)");
    private static final Pattern FLAGS = token("\\(\\?[a-zA-Z-]*\\)");
    private static final Pattern REPETITION = token("\\{(\\d{1,9})(?:,(\\d{0,9}))?\\}");
    private static final Pattern OPERATOR = token("[*+?]");
    private static final Pattern GROUP_START = token("\\(");
    private static final Pattern GROUP_END = token("\\)");
    private static final Pattern CLASS_START = token("\\[\\^?");
    private static final Pattern CLASS_END = token("\\]|\\z");
    private static final Pattern CLASS_ITEM = token("\\[:\\^?[a-z]+:\\]|\\\\[dDsSwW]|\\\\[pP](?:\\{[^}]*\\}|.)|"
            + CHARACTER + "(?:-(?!\\])" + CHARACTER + ")?");
    private static final Pattern LITERAL = token(CHARACTER);

    private final String text;
    private final Matcher matcher;
    private int position;

    private ProgramSize(String text) {
        this.text = text;
        this.matcher = LITERAL.matcher(text);
    }

    private static Pattern token(String syntax) {
        return Pattern.compile(syntax, Pattern.DOTALL);
    }

    /** Returns whether the estimate is above a number of instructions. */
    public static boolean exceeds(String pattern, int instructionsMax) {
        return new ProgramSize(pattern).exceeds(instructionsMax);
    }

    private boolean exceeds(int instructionsMax) {
        Deque<Long> totalsAtOpenGroups = new ArrayDeque<>();
        long total = 0;
        long operand = 0; // the size of what a repetition here would repeat
        while (position < text.length() && total <= instructionsMax) {
            if (take(FLAGS)) {
                continue; // a repetition after them applies to what precedes them
            }
            if (take(QUOTATION)) {
                int length = matcher.group(1).length();
                total += length;
                operand = length == 0 ? operand : 1;
            } else if (take(REPETITION)) {
                long repeated = (operand + 1) * Math.max(1, Math.max(count(1), count(2)));
                total += repeated - operand;
                operand = repeated;
            } else if (take(OPERATOR)) {
                total++;
                operand++;
            } else if (take(GROUP_START)) {
                totalsAtOpenGroups.push(total++);
                operand = 0;
            } else if (!totalsAtOpenGroups.isEmpty() && take(GROUP_END)) {
                operand = ++total - totalsAtOpenGroups.pop();
            } else {
                skipCharacterOrClass();
                total++;
                operand = 1;
            }
        }
        return total > instructionsMax;
    }

    private long count(int group) {
        String digits = matcher.group(group);
        return digits == null || digits.isEmpty() ? 0 : Long.parseLong(digits);
    }

    private void skipCharacterOrClass() {
        boolean more = take(CLASS_START) || !take(LITERAL);
        while (more) { // a bracket in the first place is an item
            more = take(CLASS_ITEM) && !take(CLASS_END);
        }
    }

    private boolean take(Pattern token) {
        boolean found =
                matcher.usePattern(token).region(position, text.length()).lookingAt();
        if (found) {
            position = matcher.end();
        }
        return found;
    }
}

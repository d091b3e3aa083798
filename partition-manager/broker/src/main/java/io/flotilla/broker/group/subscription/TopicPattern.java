package io.flotilla.broker.group.subscription;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.text.ProgramSize;
import java.util.Map;

/**
 * An RE2 regular expression that matches whole topic names. Matching time depends only on the length of the name and the size of
 * the compiled program. Both are bounded, because clients supply patterns and the coordinator runs them.
 *
 * <p>Threading: safe.
 */
public final class TopicPattern {
    /** Longest text, in characters. */
    static final int LENGTH_MAX = 16_384;

    /** Largest program, in instructions. */
    static final int PROGRAM_MAX = 20_000;

    /** Largest {@link ProgramSize} that is compiled and then measured. The estimate can be several times too high. */
    private static final int ESTIMATE_MAX = 10 * PROGRAM_MAX;

    /** The most characters of a pattern in an error. */
    private static final int QUOTED_LENGTH_MAX = 249;

    /** RE2/J recurses over nested and over consecutive optional parts, in the compiler and in the matcher. */
    private static final String TOO_DEEP = "it has too many nested or optional parts; simplify it";

    /** The error detail that holds the rejected pattern, and distinguishes this error from others. */
    public static final String REFUSED = "topic_pattern";

    private final Pattern pattern;

    private TopicPattern(Pattern pattern) {
        this.pattern = pattern;
    }

    /**
     * @throws Refused INVALID_REQUEST if it is malformed or beyond a bound
     */
    public static TopicPattern compile(String text) {
        if (text.length() > LENGTH_MAX) {
            throw refused(text, "it has " + text.length() + " characters, at most " + LENGTH_MAX + " are allowed");
        }
        if (ProgramSize.exceeds(text, ESTIMATE_MAX)) {
            throw refused(text, "its repetitions expand to more than " + PROGRAM_MAX + " instructions; repeat less");
        }
        try {
            Pattern compiled = Pattern.compile(text);
            if (compiled.programSize() > PROGRAM_MAX) {
                throw refused(
                        text,
                        "its program has " + compiled.programSize() + " instructions, at most " + PROGRAM_MAX
                                + " are allowed; repeat less");
            }
            return new TopicPattern(compiled);
        } catch (PatternSyntaxException malformed) {
            throw refused(text, "error parsing regexp: " + malformed.getDescription());
        } catch (StackOverflowError tooDeep) {
            throw refused(text, TOO_DEEP);
        }
    }

    private static Refused refused(String text, String why) {
        String quoted = text.length() > QUOTED_LENGTH_MAX ? text.substring(0, QUOTED_LENGTH_MAX) + "..." : text;
        return new Refused(
                ErrorCode.INVALID_REQUEST,
                "the topic pattern '" + quoted + "' is refused; give an RE2 regular expression: " + why,
                Map.of(REFUSED, quoted));
    }

    /** The regular expression. */
    public String text() {
        return pattern.pattern();
    }

    /**
     * Returns whether the whole name matches.
     *
     * @throws Refused INVALID_REQUEST if the pattern is too complex to run
     */
    public boolean matches(String name) {
        try {
            return pattern.matches(name);
        } catch (StackOverflowError tooDeep) {
            throw refused(text(), TOO_DEEP);
        }
    }
}

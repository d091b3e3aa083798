package io.flotilla.console.records;

import io.flotilla.console.http.HttpError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses comparisons that are joined by {@code and} and {@code or}, as in {@code /delay > 60 and (/origin = 'SFO' or /origin = "OAK")}. As in
 * SQL, {@code and} binds more tightly, and a quotation mark is doubled within a value. A value needs no quotes unless it has
 * an operator or a parenthesis, or a later word begins with a slash.
 */
final class JsonFilterParser {
    static final int LENGTH_MAX = 10_000;
    static final int DEPTH_MAX = 20;

    private static final Pattern AND = Pattern.compile("(?i)and\\b|&&");
    private static final Pattern OR = Pattern.compile("(?i)or\\b|\\|\\|");
    private static final Pattern OPEN = Pattern.compile("\\(");
    private static final Pattern CLOSE = Pattern.compile("\\)");
    private static final Pattern POINTER = Pattern.compile("/(?:[^<>=!\\s]++|\\s++(?![/(]))*+");
    private static final Pattern OPERATOR = Pattern.compile("<=|>=|!=|<>|==?|<|>");
    private static final Set<String> EQUALITY = Set.of("=", "==", "!=");
    private static final Pattern QUOTED = Pattern.compile("'(?:[^']++|'')*+'|\"(?:[^\"]++|\"\")*+\"");
    private static final Pattern WORDS =
            Pattern.compile("[^\\s()<>=!'\"‘“&|~][^\\s()<>=&|]*+(?:\\s++(?!(?i:and|or)\\b|[/!])[^\\s()<>=&|]++)*+");

    private final String text;
    private int position;

    private JsonFilterParser(String text) {
        this.text = text;
    }

    /** @throws HttpError if any part of the text is not understood */
    static Predicate<String> parse(String text) {
        if (text.length() > LENGTH_MAX) {
            throw HttpError.badRequest("the filter has " + text.length() + " characters; shorten it to " + LENGTH_MAX);
        }
        JsonFilterParser parser = new JsonFilterParser(text.strip());
        Predicate<String> filter = parser.alternatives(0);
        if (parser.position < parser.text.length()) {
            throw parser.expected("and, or, or the end; put a value with operators in quotes");
        }
        return filter;
    }

    private Predicate<String> alternatives(int depth) {
        List<Predicate<String>> parts = joined(OR, () -> conjunction(depth));
        return document -> parts.stream().anyMatch(part -> part.test(document));
    }

    private Predicate<String> conjunction(int depth) {
        List<Predicate<String>> parts = joined(AND, () -> operand(depth));
        return document -> parts.stream().allMatch(part -> part.test(document));
    }

    private List<Predicate<String>> joined(Pattern separator, Supplier<Predicate<String>> part) {
        List<Predicate<String>> parts = new ArrayList<>();
        do {
            parts.add(part.get());
        } while (take(separator).isPresent());
        return parts;
    }

    private Predicate<String> operand(int depth) {
        if (take(OPEN).isEmpty()) {
            return comparison()::test;
        }
        if (depth == DEPTH_MAX) {
            throw HttpError.badRequest("the filter has more than " + DEPTH_MAX + " nested parentheses; simplify it");
        }
        Predicate<String> inner = alternatives(depth + 1);
        if (take(CLOSE).isEmpty()) {
            throw expected("a closing parenthesis");
        }
        return inner;
    }

    private JsonComparison comparison() {
        String pointer = take(POINTER)
                .orElseThrow(() -> expected("a JSON Pointer, as in /order/total >= 100"))
                .strip();
        String operator = take(OPERATOR).orElseThrow(() -> expected("one of = != < <= > >="));
        String constant = take(QUOTED)
                .map(JsonFilterParser::unquote)
                .or(() -> take(WORDS))
                .or(() -> position == text.length() && EQUALITY.contains(operator) ? Optional.of("") : Optional.empty())
                .orElseThrow(() -> expected("a number, a word, or a text in straight quotes"));
        return JsonComparison.of(pointer, operator.equals("<>") ? "!=" : operator, constant);
    }

    private static String unquote(String quoted) {
        String quote = quoted.substring(0, 1);
        return quoted.substring(1, quoted.length() - 1).replace(quote + quote, quote);
    }

    /** Consumes a token, and the spaces after it. */
    private Optional<String> take(Pattern token) {
        Matcher matcher = token.matcher(text).region(position, text.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        position = text.length() - text.substring(matcher.end()).stripLeading().length();
        return Optional.of(matcher.group());
    }

    private HttpError expected(String what) {
        String where = position == text.length()
                ? "at the end of the filter"
                : "at character " + (position + 1) + " of the filter";
        return HttpError.badRequest(where + ", write " + what);
    }
}

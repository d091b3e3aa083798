package io.flotilla.console.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.console.decode.Decoders;
import io.flotilla.console.http.HttpError;
import io.flotilla.protocol.text.ProgramSize;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** The filters of a search. They are data, so no script runs. */
final class RecordFilter {
    static final int PROGRAM_MAX = 2_000;

    /** How a filter's text is understood. */
    enum Kind {
        /** The key, the value or a header contains it, in any letter case. */
        TEXT,
        /** The key equals it. */
        KEY,
        /** {@code NAME=VALUE} or {@code NAME}. */
        HEADER,
        /** Comparisons; see {@link JsonFilterParser}. */
        JSON,
        /** A regular expression of RE2 is found in the key, the value or a header. */
        REGEX
    }

    /** Ends a search whose regular expression takes too long. */
    static final class TooSlow extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooSlow(String why) {
            super("the regular expression " + why + "; simplify it");
        }
    }

    private RecordFilter() {}

    /** @throws HttpError if the text is malformed */
    static Predicate<ConsumerRecord> of(Kind kind, String text, Decoders decoders, SearchBudget budget) {
        byte[] bytes = text.getBytes(UTF_8);
        String lowerCase = text.toLowerCase(Locale.ROOT);
        return switch (kind) {
            case TEXT -> anyPart(part -> part.toLowerCase(Locale.ROOT).contains(lowerCase), decoders);
            case KEY -> record -> Arrays.equals(record.key(), bytes);
            case HEADER -> header(text);
            case JSON -> {
                Predicate<String> matches = JsonFilterParser.parse(text);
                yield record -> valueOf(record, decoders).filter(matches).isPresent();
            }
            case REGEX -> anyPart(regex(text, budget), decoders);
        };
    }

    private static Optional<String> valueOf(ConsumerRecord record, Decoders decoders) {
        return Optional.ofNullable(record.value())
                .map(decoders.valuesOf(record.partition().topic())::searchText);
    }

    private static Predicate<ConsumerRecord> anyPart(Predicate<String> matches, Decoders decoders) {
        return record -> valueOf(record, decoders).filter(matches).isPresent()
                || Optional.ofNullable(record.key())
                        .map(decoders.keys()::searchText)
                        .filter(matches)
                        .isPresent()
                || record.headers().stream()
                        .anyMatch(header -> matches.test(header.key())
                                || Optional.ofNullable(header.value())
                                        .map(decoders.headers()::searchText)
                                        .filter(matches)
                                        .isPresent());
    }

    private static Predicate<ConsumerRecord> header(String text) {
        String[] parts = text.split("=", 2);
        byte[] value = parts[parts.length - 1].getBytes(UTF_8);
        return record -> record.headers().stream()
                .anyMatch(header ->
                        header.key().equals(parts[0]) && (parts.length == 1 || Arrays.equals(header.value(), value)));
    }

    private static Predicate<String> regex(String text, SearchBudget budget) {
        if (text.length() > PROGRAM_MAX || ProgramSize.exceeds(text, PROGRAM_MAX)) {
            throw HttpError.badRequest("the regular expression expands to more than " + PROGRAM_MAX
                    + " instructions; shorten it, or repeat less");
        }
        Pattern pattern;
        try {
            pattern = Pattern.compile(text);
        } catch (PatternSyntaxException malformed) {
            throw HttpError.badRequest("this is not a regular expression of RE2: " + malformed.getDescription());
        } catch (StackOverflowError tooDeep) {
            throw HttpError.badRequest("the regular expression has too many nested parts; simplify it");
        }
        return part -> {
            try {
                return pattern.matcher(new TimedText(part, budget)).find();
            } catch (StackOverflowError tooDeep) {
                throw new TooSlow("has too many nested or optional parts");
            }
        };
    }

    /** Matching takes linear time, but that is minutes for the largest program on the largest value. */
    private record TimedText(String text, SearchBudget budget) implements CharSequence {
        private static final int CHECK_INTERVAL = 4_096;

        @Override
        public char charAt(int index) {
            if (index % CHECK_INTERVAL == CHECK_INTERVAL - 1 && budget.isLongOverdue()) {
                throw new TooSlow("takes too long on a text of " + text.length() + " characters");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}

package io.flotilla.broker.group.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicPatternTest {
    @Test
    void shouldMatchWholeNames() {
        TopicPattern orders = TopicPattern.compile("orders-(eu|us)");

        assertThat(orders.matches("orders-eu")).isTrue();
        assertThat(orders.matches("orders-eu-old")).isFalse();
        assertThat(orders.matches("my-orders-eu")).isFalse();
        assertThat(TopicPattern.compile("(?i)ORDERS.*").matches("orders")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "t-[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}",
                "t-([[:xdigit:]]{4,12}-?){5}",
                "(?i)^T-\\d+\\pL+.{1,200}$",
                "\\Qt-\\E.{36}|x{1000}y{1000}z{1000}",
                "\\x{74}-[^]{}]{36}",
            })
    void shouldAcceptRepetitionsThatFollowEachOther(String pattern) {
        assertThat(TopicPattern.compile(pattern).matches("t-123e4567-e89b-12d3-a456-426614174000"))
                .isTrue();
    }

    @Test
    void shouldAcceptAnAlternationOfHundredsOfNames() {
        String names =
                IntStream.range(0, 500).mapToObj(number -> number + "-orders").collect(Collectors.joining("|"));

        assertThat(TopicPattern.compile(names).matches("499-orders")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders[", // malformed
                "(a)\\1", // not of RE2
                "a{1001}",
                "((a{100}){100}){100}", // 1,000,000 instructions
                "((a{1000}){1000}){1000}", // more than memory holds
                "a{1000}(?i){1000}(?i){1000}", // flags are no operand
                "a{1000}\\Q\\E{1000}\\Q\\E{1000}", // nor is an empty quotation
                "((a{1000}[)]){1000}[])]){1000}", // these parentheses end no group
                "[A-[:alpha:]((a{1000}){1000}){1000}]", // the class ends at its first bracket
            })
    void shouldRefuseWhatIsMalformedOrCostsTooMuch(String pattern) {
        assertThatThrownBy(() -> TopicPattern.compile(pattern))
                .isInstanceOfSatisfying(
                        Refused.class, refused -> assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_REQUEST))
                .hasMessageContaining("the topic pattern '" + pattern + "' is refused");
    }

    @Test
    void shouldRefuseALongText() {
        assertThatThrownBy(() -> TopicPattern.compile("a".repeat(163_840)))
                .hasMessageContaining("it has 163840 characters, at most 16384 are allowed");
    }

    @Test
    void shouldBoundTheProgram() {
        assertThatThrownBy(() -> TopicPattern.compile("(abcdefghijklmnopqrstuvwxyz){1000}"))
                .hasMessageContaining("at most 20000 are allowed; repeat less");
    }

    /** Nested repetition, which makes matchers that try all ways take for ever. */
    @Test
    void shouldTakeNoLongerForNestedRepetition() {
        assertThat(TopicPattern.compile("(a+)+b").matches("a".repeat(249))).isFalse();
    }
}

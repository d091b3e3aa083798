package io.flotilla.suite.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    private static final String REQUEST = "Metadata: an unknown topic";

    private static Exchange answer(int version, Map<String, String> fields) {
        return new Exchange(REQUEST, version, fields);
    }

    @Test
    void shouldNameAFieldOnceWithAllVersionsInWhichItDiffers() {
        Map<String, String> theirs = Map.of("error_code", "3", "name", "a");
        Map<String, String> ours = Map.of("error_code", "5", "name", "a");

        Comparison comparison = new Comparison(
                List.of(answer(1, theirs), answer(2, theirs)), List.of(answer(1, ours), answer(2, ours)));

        assertThat(comparison.differences())
                .containsExactly(new Difference(REQUEST, "error_code", "3", "5", List.of(1, 2)));
        assertThat(comparison.fields()).isEqualTo(4);
    }

    @Test
    void shouldNotNameTheFieldsOfWhatIsMissing() {
        Comparison comparison = new Comparison(
                List.of(answer(1, Map.of())),
                List.of(answer(1, new TreeMap<>(Map.of("topics[a]", "(there)", "topics[a].name", "a")))));

        assertThat(comparison.differences()).extracting(Difference::field).containsExactly("topics[a]");
    }

    @Test
    void shouldCoverWhatIsIntendedAndNameTheLinesThatCoverNothing() {
        IntendedDifferences intended = IntendedDifferences.of(Stream.of(
                "# a comment",
                "",
                "Metadata: * | *_code | for a reason",
                "Fetch: * | * | for another",
                "~ Produce: * | * | at times"));

        assertThat(intended.covers(new Difference(REQUEST, "error_code", "3", "5", List.of(1))))
                .isTrue();
        assertThat(intended.covers(new Difference(REQUEST, "name", "a", "b", List.of(1))))
                .isFalse();
        assertThat(intended.unused()).containsExactly("Fetch: * | * | for another");
        assertThatThrownBy(() -> IntendedDifferences.of(Stream.of("Fetch: * | *")))
                .hasMessageContaining("request | field | reason");
    }
}

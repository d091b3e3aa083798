package io.flotilla.suite.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.suite.differential.IntendedDifferences.Kind;
import io.flotilla.suite.differential.wire.Exchange;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    private static final String REQUEST = "Metadata: an unknown topic";

    private static Exchange exchange(int version, Map<String, String> fields) {
        return new Exchange(REQUEST, version, fields);
    }

    @Test
    void shouldNameAFieldOnceWithAllVersionsInWhichItDiffers() {
        Map<String, String> theirs = Map.of("error_code", "3", "name", "a");
        Map<String, String> ours = Map.of("error_code", "5", "name", "a");

        Comparison comparison = new Comparison(
                List.of(exchange(1, theirs), exchange(2, theirs)), List.of(exchange(1, ours), exchange(2, ours)));

        assertThat(comparison.differences())
                .containsExactly(new Difference(REQUEST, "error_code", "3", "5", List.of(1, 2)));
        assertThat(comparison.fields()).isEqualTo(4);
    }

    @Test
    void shouldNotNameTheFieldsOfWhatIsMissing() {
        Comparison comparison = new Comparison(
                List.of(exchange(1, Map.of())),
                List.of(exchange(1, new TreeMap<>(Map.of("topics[a]", "(there)", "topics[a].name", "a")))));

        assertThat(comparison.differences()).extracting(Difference::field).containsExactly("topics[a]");
    }

    @Test
    void shouldCoverADifferenceOnlyIfItsValuesMatchToo() {
        IntendedDifferences intended = IntendedDifferences.of(List.of(
                "# a comment",
                "",
                "harmless: a reason",
                "    Metadata: * | name | a | *",
                "documented: another reason",
                "    Metadata: * | *_code | 3 | 5"));

        assertThat(intended.kindOf(difference("name", "a", "b"))).contains(Kind.HARMLESS);
        assertThat(intended.kindOf(difference("error_code", "3", "5"))).contains(Kind.DOCUMENTED);
        assertThat(intended.kindOf(difference("error_code", "3", "6"))).isEmpty();
        assertThat(intended.kindOf(difference("error_code", "0", "5"))).isEmpty();
    }

    @Test
    void shouldNameThePatternsThatCoverNothingUnlessTheyAreIntermittent() {
        IntendedDifferences intended = IntendedDifferences.of(List.of(
                "harmless: a reason",
                "    Metadata: * | name | * | *",
                "    Fetch: * | name | * | *",
                "  ~ Produce: * | name | * | *"));

        assertThat(intended.kindOf(difference("name", "a", "b"))).isPresent();

        assertThat(intended.unused()).containsExactly("Fetch: * | name | * | *");
    }

    @Test
    void shouldRejectAPatternWithoutAReasonOrWithoutValues() {
        assertThatThrownBy(() -> IntendedDifferences.of(List.of("    Fetch: * | name | * | *")))
                .hasMessageContaining("harmless: REASON");
        assertThatThrownBy(() -> IntendedDifferences.of(List.of("harmless: a reason", "    Fetch: * | name")))
                .hasMessageContaining("request | field | Kafka's value | Flotilla's value");
    }

    private static Difference difference(String field, String kafka, String flotilla) {
        return new Difference(REQUEST, field, kafka, flotilla, List.of(1));
    }
}

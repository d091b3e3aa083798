package io.flotilla.chaos.inject;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.byteman.check.RuleCheck;
import org.jboss.byteman.check.RuleCheckResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Type-checks every Byteman script against the product's classes, so that a rename cannot silently disable a rule. */
final class BytemanRulesTest {
    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    static Stream<String> scripts() {
        return Stream.of(
                        Stream.of(InjectedBug.values()).map(InjectedBug::script),
                        Stream.of(ArchiveRule.values()).map(ArchiveRule::script),
                        Stream.of(Failpoints.SCRIPT, JvmFault.SCRIPT))
                .flatMap(scripts -> scripts);
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void everyRuleFitsTheProductsCode(String script) throws Exception {
        assertThat(findings(BytemanAgent.extract(script, directory))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "METHOD noSuchMethod()",
                "METHOD readBarrier(long)",
            })
    void aRuleForAMethodThatIsGoneIsFound(String method) throws Exception {
        Path script = BytemanAgent.extract(InjectedBug.P7.script(), directory);
        Files.writeString(script, Files.readString(script).replace("METHOD readBarrier()", method));

        assertThat(findings(script)).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "P2.btm, segment.SegmentFile, segment.NoSuchClass",
        "P2.btm, CountingHelper, NoSuchHelper",
        "P2.btm, INVOKE flushBuffer, INVOKE noSuchMethod",
        "P8.btm, behind(, noSuchMethod(",
    })
    void aRuleThatNamesSomethingMissingIsFound(String name, String present, String missing) throws Exception {
        Path script = BytemanAgent.extract(name, directory);
        String text = Files.readString(script);
        assertThat(text).contains(present);
        Files.writeString(script, text.replace(present, missing));

        assertThat(findings(script)).isNotEmpty();
    }

    @Test
    void aRuleWhoseTypesDoNotFitIsFound() throws Exception {
        Path script = BytemanAgent.extract(InjectedBug.P7.script(), directory);
        Files.writeString(script, Files.readString(script).replace("RETURN true", "RETURN java.util.List.of()"));

        assertThat(findings(script)).isNotEmpty();
    }

    private static List<String> findings(Path script) {
        var check = new RuleCheck();
        assertThat(check.addRuleFile(script.toString())).isTrue();
        check.checkRules();
        RuleCheckResult result = check.getResult();
        List<String> findings = new ArrayList<>(result.getErrorMessages());
        findings.addAll(result.getParseErrorMessages());
        findings.addAll(result.getTypeErrorMessages());
        findings.addAll(result.getTypeWarningMessages());
        findings.addAll(result.getWarningMessages());
        return findings;
    }
}

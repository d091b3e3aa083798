package io.flotilla.launcher;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps messages and pages in the same terms, so that a search of the manual for an error finds it. */
class VocabularyTest {
    private static final List<Term> TERMS = List.of(
            Term.of("directory", "folders?"),
            Term.of("free space or capacity", "room"),
            Term.of("fix", "mend(s|ed)?"),
            Term.of("again or recreate", "anew"),
            Term.of("heartbeat or overrides", "beats?"),
            Term.of("respond or response", "(un)?answered|answer(s|ing)|(an|no|not|to) answer"),
            Term.of("report, notify or log", "told|tells|telling|not tell"),
            Term.of("check", "look(s|ed|ing)? (at|after)|looking for"),
            Term.of("continue", "go(es|ing)? on"),
            Term.of("fail", "broke off"),
            Term.of("shut down gracefully", "(stop|stopped|end|ended) in order"),
            Term.of("rebalance or assign", "shar(e|es|ed|ing) out|settlement"),
            Term.of("transfer", "hand(s|ed|ing)?[- ]?overs?"),
            Term.of("task or queue", "seats?|(a|its|next) turn"),
            Term.of("listener", "(gRPC|Kafka) edge"),
            Term.of("authorizer or hard state", "the guard|guard file"),
            Term.of("ACL", "access rules?"),
            Term.of("CA", "(?<!certificate )authorit(y|ies)"),
            Term.of("secured cluster", "closed cluster"),
            Term.of("leader or follower", "master|slave"),
            Term.of("checker or check", "judge[sd]?|judgement"),
            Term.of("inject", "strikes?|struck|plant(s|ed)?"),
            Term.of("scenario", "story|ordeal|exam"),
            Term.of("expected error", "excuses?"));

    private static final Pattern RELEASED_NAMES =
            Pattern.compile("--plants?|FOLDER|folders=|judgement\\.json|Flotilla authority|:authority");

    /** Also matches comments and character literals, so that a quote in them does not start a string. */
    private static final Pattern JAVA_TOKEN =
            Pattern.compile("(?s)//[^\n]*|/\\*.*?\\*/|'\\\\?.'|\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"");

    private record Term(String preferred, Pattern avoided) {
        static Term of(String preferred, String avoided) {
            return new Term(preferred, Pattern.compile("(?i)\\b(" + avoided + ")\\b"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".*/src/main/.*\\.java", ".*/src/main/.*\\.(js|html)", ".*\\.md"})
    void shouldUseTheManualsTerms(String paths) throws IOException {
        List<File> files = sources(new File(".."))
                .filter(file -> file.getPath().matches(paths))
                .toList();
        List<String> findings = new ArrayList<>();
        for (File file : files) {
            findings.addAll(findings(file.getPath(), Files.readString(file.toPath())));
        }

        assertThat(files).isNotEmpty();
        assertThat(findings).isEmpty();
    }

    @Test
    void shouldReportAPhraseThatSpansTwoStringsButNoCommentOrName() {
        String source = "f('\"', \"room.kib\", /* \"no room\" */ \"wants to share\"\n + \" out\");";

        assertThat(findings("A.java", source)).containsExactly("A.java: replace 'share out' with: rebalance or assign");
    }

    private static List<String> findings(String path, String content) {
        String text = path.endsWith(".java") ? messagesOf(content) : content;
        String prose = RELEASED_NAMES.matcher(text).replaceAll("_").replaceAll("(\\s|\\\\n)++", " ");
        List<String> findings = new ArrayList<>();
        for (Term term : TERMS) {
            for (MatchResult word : term.avoided().matcher(prose).results().toList()) {
                findings.add(path + ": replace '" + word.group() + "' with: " + term.preferred());
            }
        }
        return findings;
    }

    /** A string without a space is a name, such as that of a flag or a stored file. */
    private static String messagesOf(String source) {
        return JAVA_TOKEN
                .matcher(source.replaceAll("\"\n *\\+ \"", ""))
                .results()
                .map(MatchResult::group)
                .filter(token -> token.startsWith("\"") && token.contains(" "))
                .collect(joining());
    }

    private static Stream<File> sources(File file) {
        File[] children = file.listFiles((parent, name) -> !name.matches("\\..*|target|node_modules|venv"));
        return children == null ? Stream.of(file) : Stream.of(children).flatMap(VocabularyTest::sources);
    }
}

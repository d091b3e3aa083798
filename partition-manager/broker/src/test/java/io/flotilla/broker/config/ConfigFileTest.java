package io.flotilla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.flotilla.broker.config.ConfigSources.Loaded;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker's file as editors, shells and spreadsheets save it. */
class ConfigFileTest {
    private static final String GOOD = """
            # Köln
            node.id=2
            data.dir=/srv/flotilla
            broker.rack=köln
            listeners=GRPC://127.0.0.1:9094,INTERNAL://127.0.0.1:9095
            cluster.seeds=1@a:9094,2@127.0.0.1:9094,3@c:9094
            """;

    private final Path file;

    ConfigFileTest(@TempDir Path directory) {
        this.file = directory.resolve("broker.properties");
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, ''",
        "UTF-8, \uFEFF",
        "UTF-16LE, \uFEFF",
        "UTF-16BE, \uFEFF",
        "UTF-16LE, ''",
        "UTF-16BE, ''",
    })
    void shouldReadEveryEncodingThatTellsItself(String encoding, String mark) throws IOException {
        Files.write(file, (mark + GOOD).getBytes(Charset.forName(encoding)));

        assertGood(load().config());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r\n", "\r", "\n\n", " \t\n", "\u00A0\n", ",,\n"})
    void shouldReadEveryEndOfALine(String end) throws IOException {
        String content = end.startsWith(",") ? quotedCells() : GOOD.replace("\n", end);

        Files.writeString(file, content);

        assertGood(load().config());
    }

    /** What a spreadsheet makes of a file whose lines it took for one column. */
    private static String quotedCells() {
        return GOOD.replaceAll("(?m)^(.*,.*)$", "\"$1\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"/srv/flotilla\"",
                "'/srv/flotilla'",
                " /srv/flotilla ",
                "“/srv/flotilla”",
                "\uFEFF/srv/flotilla"
            })
    void shouldFreeAValueOfWhatSurroundsIt(String value) throws IOException {
        Files.writeString(file, GOOD.replace("/srv/flotilla", value).replace("=", " = "));

        assertGood(load().config());
    }

    @Test
    void shouldReadSeparatorsAndLongLinesAsPropertiesFilesHaveThem() throws IOException {
        Files.writeString(
                file,
                GOOD.replace("node.id=", "node.id: ")
                        .replace("broker.rack=k\u00F6ln", "broker.rack k\\u00f6ln")
                        .replace("1@a:9094,2", "1@a:9094,\\\n    2"));

        assertGood(load().config());
    }

    @Test
    void shouldReadCommentsOfOtherEncodings() throws IOException {
        Files.write(file, GOOD.replace("rack=k\u00F6ln", "rack=k\\u00F6ln").getBytes(StandardCharsets.ISO_8859_1));

        assertGood(load().config());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "broker.rack=r1 # the cellar | line 7 | a comment after a value",
                "broker.rack=r1; | line 7 | remove that",
                "broker.rack=\"r1 | line 7 | quotation mark",
                "raft.tls.key.file=C:\\new\\tls.pem | line 7 | control character",
                "raft.tls.key.file=C:\\data\\key.pem | line 7 | backslash",
                "raft.tls.key.file=C:\\users\\key.pem | line 7 | hexadecimal",
                "raft.tls.key.file=C:/data/key.pem | line 7 | Windows path",
                "raft.tls.key.file=$NOWHERE/key.pem | line 7 | no variable NOWHERE",
                "raft.tls.key.file=~ann/key.pem | line 7 | absolute path",
                "Settings of our brokers | line 7 | # before a comment",
                "[broker] | line 7 | # before a comment",
                "num.partition=3 | line 7 | did you mean 'num.partitions'?",
                "broker.id=3 | line 7 | the same setting",
            })
    void shouldNameLineAndCauseOfWhatItCannotRead(String line, String where, String cause) throws IOException {
        Files.writeString(file, GOOD + line);

        assertThatThrownBy(this::load).isInstanceOf(ConfigException.class).hasMessageContainingAll(where, cause);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"hall #3\" | hall #3",
                "'r1;' | r1;",
                "\"12\"\" | 12\"",
                "hall#3 | hall#3",
            })
    void shouldKeepWhatQuotationMarksProtect(String written, String rack) throws IOException {
        Files.writeString(file, GOOD.replace("=k\u00F6ln", "=" + written));

        assertThat(load().config().rack()).isEqualTo(rack);
    }

    @Test
    void shouldFindTheCommentBehindAQuotedValue() throws IOException {
        Files.writeString(file, GOOD.replace("=k\u00F6ln", "=\"r1\" # the \"cellar\""));

        assertThatThrownBy(this::load)
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("a comment after a value");
    }

    /** Earlier releases made a directory of the whole text, which the corrected one does not name any more. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "data # disk 1 | data # disk 1",
                "data; | data;",
                "data' | data'",
                "da\\mp | damp",
                "$NOWHERE | $NOWHERE",
            })
    void shouldTellToMoveTheDataBeforeTheirDirectoryIsNamedAgain(String written, String earlier) throws IOException {
        Files.writeString(
                file, GOOD.replace("/srv/flotilla", file.resolveSibling(written).toString()));
        String remedy = "first move '" + file.resolveSibling(earlier) + "'";
        assertThatThrownBy(this::load)
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("data.dir")
                .hasMessageNotContaining(remedy);

        Files.createFile(Files.createDirectory(file.resolveSibling(earlier)).resolve("meta.properties"));

        assertThatThrownBy(this::load).isInstanceOf(ConfigException.class).hasMessageContaining(remedy);
    }

    @Test
    void shouldNameTheLineOfAnotherEncoding() throws IOException {
        Files.write(file, GOOD.getBytes(StandardCharsets.ISO_8859_1));

        assertThatThrownBy(this::load)
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("broker.rack", "line 4", "save the file as UTF-8");
    }

    @Test
    void shouldTellAllThatIsWrongAtOnce() throws IOException {
        Files.writeString(file, """
                Our broker
                num.partitions=0
                num.partition=3
                message.max.bytes=65536
                log.segment.bytes=65535
                process.roles=controller
                cluster.seeds=1@a:9094,2@b:9094
                data.dir=/srv/flotilla
                raft.election.timeout.min.ms=3000
                """);

        ConfigException wrong = catchThrowableOfType(ConfigException.class, this::load);

        assertThat(wrong.problems())
                .extracting(ConfigProblem::why)
                .satisfiesExactlyInAnyOrder(
                        why -> assertThat(why).contains("Our broker"),
                        why -> assertThat(why).contains("num.partitions = '0'"),
                        why -> assertThat(why).contains("'num.partition'"),
                        why -> assertThat(why).contains("log.segment.bytes = '65535'"),
                        why -> assertThat(why).contains("process.roles"),
                        why -> assertThat(why).contains("names 2 brokers"),
                        why -> assertThat(why).contains("raft.election.timeout.max.ms = '2000'"),
                        why -> assertThat(why).contains("'node.id' is missing"));
    }

    @Test
    void shouldTakeTheLastOfSeveralLinesAndSaySo() throws IOException {
        Files.writeString(file, GOOD + "broker.rack=bonn\n");

        Loaded loaded = load();

        assertThat(loaded.config().rack()).isEqualTo("bonn");
        assertThat(loaded.warnings()).singleElement().asString().contains("line 7", "overrides", "line 4");
    }

    private Loaded load() {
        return ConfigSources.load(Optional.of(file), Map.of(), Map.of());
    }

    private static void assertGood(BrokerConfig config) {
        assertThat(config.nodeId()).isEqualTo(2);
        assertThat(config.dataDirectory()).isEqualTo(Path.of("/srv/flotilla"));
        assertThat(config.rack()).isEqualTo("k\u00F6ln");
        assertThat(config.seeds().seeds()).hasSize(3);
    }
}

package io.flotilla.cli.produce;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.CommandRun;
import io.flotilla.cli.MemoryCluster;
import io.flotilla.client.NewTopic;
import io.flotilla.client.TopicPartition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code produce} handles text saved by Windows, editors and spreadsheets. */
class ProduceInputTest {
    private static final String TAB = "\\t";
    private static final char MARK = '\ufeff';

    private final MemoryCluster cluster = new MemoryCluster();

    @BeforeEach
    void createTopic() {
        cluster.createTopic(NewTopic.of("orders", 1, 1));
    }

    @Test
    void shouldFindATabThatIsWrittenAsAnEscape() {
        produce("k1\tv1\n", "--key-separator", TAB);

        assertThat(records()).containsExactly("k1=v1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\", "\\|", "::", "\t"})
    void shouldTakeAnyOtherSeparatorAsItIsWritten(String separator) {
        produce("k1" + separator + "v1\n", "--key-separator", separator);

        assertThat(records()).containsExactly("k1=v1");
    }

    @Test
    void shouldRefuseASeparatorThatNoLineCanHold() {
        var run = produce("k1\nv1\n", "--key-separator", "\\n");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("--key-separator").contains("line feed");
    }

    @Test
    void shouldSayWhichLinesHaveNoKey() {
        var run = produce("k1=v1\nv2\n\n", "--key-separator", "=");

        assertThat(records()).containsExactly("k1=v1", "null=v2", "null=");
        assertThat(run.exitCode()).isZero();
        assertThat(run.err()).contains("line 2 has no '='").contains("2 without a key");
    }

    @Test
    void shouldRefuseALineWithoutKeyWhereKeysAreRequired() {
        var run = produce("k1=v1\nv2\nk3=v3\n", "--key-separator", "=", "--require-key");

        assertThat(records()).containsExactly("k1=v1");
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("why: line 2 has no '='").contains("acknowledged 1 records");
    }

    @Test
    void shouldLeaveOutTheLinesAboveTheData() {
        produce("Orders of today\n\nk1=v1\n", "--key-separator", "=", "--skip-lines", "2");

        assertThat(records()).containsExactly("k1=v1");
    }

    @Test
    void shouldReadAFileSavedOnWindows() {
        var run = produce(MARK + "k1\tv1\r\nk2\tv2\r\n", "--key-separator", TAB);

        assertThat(records()).containsExactly("k1=v1", "k2=v2");
        assertThat(run.err()).contains("byte order mark").contains("CR LF");
    }

    @Test
    void shouldReadTextInUtf16WithItsMark() {
        for (Charset charset : List.of(UTF_16LE, UTF_16BE)) {
            var run = produce((MARK + "ké\tv1\r\nk2\tĊ\r\n").getBytes(charset), "--key-separator", TAB);

            assertThat(run.err()).contains(charset.name());
        }
        assertThat(records()).containsExactly("ké=v1", "k2=Ċ", "ké=v1", "k2=Ċ");
    }

    @Test
    void shouldAskForTheEncodingOfTextThatLooksLikeUtf16() {
        var refused = produce("k1=v1\nk2=v2\n".getBytes(UTF_16LE));
        produce("k1=v1\nk2=v2\n".getBytes(UTF_16LE), "--encoding", "utf-16le", "--key-separator", "=");

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("UTF-16LE").contains("--encoding");
        assertThat(records()).containsExactly("k1=v1", "k2=v2");
    }

    @Test
    void shouldSayThatALineIsNotUtf8AndKeepIt() {
        var run = produce("a\ncafé\n".getBytes(ISO_8859_1));

        assertThat(cluster.log(new TopicPartition("orders", 0)).get(1).value()).isEqualTo("café".getBytes(ISO_8859_1));
        assertThat(run.err()).contains("line 2 is not UTF-8").contains("--encoding windows-1252");
    }

    @Test
    void shouldSayThatTextFromWindowsIsNotUtf8() {
        var run = produce("a\r\ncafé\r\n".getBytes(ISO_8859_1));

        assertThat(consumed()).isEqualTo("a\ncafé\n".getBytes(ISO_8859_1));
        assertThat(run.err()).contains("line 2 is not UTF-8");
    }

    @Test
    void shouldConvertTextFromTheEncodingThatIsNamed() {
        produce("café=à\r\nb=c\n".getBytes(ISO_8859_1), "--encoding", "windows-1252", "--key-separator", "=");

        assertThat(records()).containsExactly("café=à", "b=c");
    }

    @Test
    void shouldNameTheLineThatIsNotInTheEncoding() {
        var run = produce("a\ncafé\n".getBytes(ISO_8859_1), "--encoding", "utf-8");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("line 2 is not UTF-8").contains("acknowledged 1 records");
    }

    @Test
    void shouldRefuseAnEncodingThatTheMarkContradicts() {
        var run = produce((MARK + "é\n").getBytes(UTF_8), "--encoding", "windows-1252");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("byte order mark of UTF-8");
        assertThat(records()).isEmpty();
    }

    @Test
    void shouldRefuseAnUnknownEncoding() {
        var run = produce("a\n", "--encoding", "utf-9");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("utf-9").contains("bytes");
    }

    @Test
    void shouldKeepEveryByteWhereBytesAreAskedFor() {
        byte[] input = (MARK + "a\r\nb\r\n").getBytes(UTF_8);

        var run = produce(input, "--encoding", "bytes");

        assertThat(consumed()).isEqualTo(input);
        assertThat(run.err()).startsWith("acknowledged 2 records");
    }

    @Test
    void shouldKeepCarriageReturnsOfLinesThatDoNotBeginTheWindowsWay() {
        byte[] input = "a\nb\r\n\rc\n".getBytes(UTF_8);

        var run = produce(input);

        assertThat(consumed()).isEqualTo(input);
        assertThat(run.err()).contains("line 2 ends in a carriage return");
    }

    @Test
    void shouldKeepCarriageReturnsOfBinaryLines() {
        byte[] input = {1, (byte) 0xff, '\r', '\n', 'a', '\r', '\n'};

        produce(input);

        assertThat(consumed()).isEqualTo(input);
    }

    @Test
    void shouldSplitTextAtCarriageReturnsIfItHasNoLineFeed() {
        var run = produce("who\ra\r\rc\r", "--skip-lines", "1");

        assertThat(records()).containsExactly("null=a", "null=", "null=c");
        assertThat(run.err()).contains("lines end in CR,");
    }

    @Test
    void shouldRefuseToSkipALineThatMayBeSeveral() {
        var run = produce("who\ra\rb\n", "--skip-lines", "1");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("line 1 has a carriage return", "tr ");
    }

    @Test
    void shouldSayThatTheWholeInputWasSkipped() {
        var run = produce("a\nb\n", "--skip-lines", "5");

        assertThat(run.err()).contains("--skip-lines 5 leaves out the whole input, which has 2 lines");
    }

    @Test
    void shouldSayThatKeysHaveBlanksAround() {
        var run = produce("k1 = v1\n", "--key-separator", "=");

        assertThat(records()).containsExactly("k1 = v1");
        assertThat(run.err()).contains("line 1 has a space before or after its key");
    }

    @Test
    void shouldSayThatASpreadsheetsQuotesAreKept() {
        var run = produce("k1\t\"a \"\"b\"\"\"\n", "--key-separator", TAB);

        assertThat(records()).containsExactly("k1=\"a \"\"b\"\"\"");
        assertThat(run.err()).contains("line 1 has quotes").contains("--unquote");
    }

    @Test
    void shouldTakeOffASpreadsheetsQuotes() {
        produce(
                "\"k\t1\"\t\"a \"\"b\"\"\"\r\nk2\t\"two\nlines\"\r\n\"k3\"\t\"x\"\t5\" pipe\r\nbare\r\n",
                "--key-separator",
                TAB,
                "--unquote");

        assertThat(records()).containsExactly("k\t1=a \"b\"", "k2=two\nlines", "k3=x\t5\" pipe", "null=bare");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\n\"b\nc\n", "a\n\"b\"c\n"})
    void shouldRefuseQuotesThatAreNoSpreadsheets(String input) {
        var run = produce(input, "--unquote");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("why: line 2 ");
        assertThat(records()).containsExactly("null=a");
    }

    @Test
    void shouldTakeAKeyAsItIsTypedThoughItNamesAFile(@TempDir Path directory) throws IOException {
        String key = "@" + Files.writeString(directory.resolve("home"), "text of the file");

        produce("v1\n", "--key", key);

        assertThat(records()).containsExactly(key + "=v1");
    }

    @Test
    void shouldCountEmptyLines() {
        var run = produce("a\n\n\n");

        assertThat(records()).containsExactly("null=a", "null=", "null=");
        assertThat(run.err()).startsWith("acknowledged 3 records of orders in ").endsWith(" ms; 2 empty\n");
    }

    @Test
    void shouldSayNothingWhenQuiet() {
        var run = produce(MARK + "k1\tv1\r\nv2\r\n", "--key-separator", TAB, "-q");

        assertThat(run.err()).isEmpty();
    }

    private CommandRun produce(String input, String... options) {
        return produce(input.getBytes(UTF_8), options);
    }

    private CommandRun produce(byte[] input, String... options) {
        String[] line = new String[options.length + 2];
        line[0] = "produce";
        line[1] = "orders";
        System.arraycopy(options, 0, line, 2, options.length);
        return CommandRun.withInput(cluster, input, line);
    }

    /** Keys and values of all records, as {@code key=value}. */
    private List<String> records() {
        return cluster.log(new TopicPartition("orders", 0)).stream()
                .map(record -> (record.key() == null ? "null" : new String(record.key(), UTF_8)) + "="
                        + new String(record.value(), UTF_8))
                .toList();
    }

    /** What a consumer prints with a line feed behind each value. */
    private byte[] consumed() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        cluster.log(new TopicPartition("orders", 0)).forEach(record -> {
            all.writeBytes(record.value());
            all.write('\n');
        });
        return all.toByteArray();
    }
}

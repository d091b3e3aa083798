package io.flotilla.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.secured.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code flotilla produce --expect-end-offset}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // the fixture is made before the first test
final class ConditionalProduceTest {
    private Operator operator;
    private Path inputFile;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        operator = new Operator(EmbeddedCluster.start(new EmbeddedSettings(1, directory.resolve("cluster"), 0)));
        inputFile = directory.resolve("input");
    }

    @AfterAll
    void stop() {
        operator.cluster().close();
    }

    @Test
    void shouldAppendTheInputOnlyAtTheExpectedOffset() throws IOException {
        operator.output("topic create ledger -p 1");

        Shell first = produce("k=a\nk=b\n", "ledger --expect-end-offset 0 --key-separator = -H by=test");
        Shell stale = produce("x\n", "ledger --expect-end-offset 1");
        Shell quiet = produce("c\n", "ledger --expect-end-offset 2 -q");

        assertThat(first.exitCode()).as(first.err()).isZero();
        assertThat(first.out()).isEmpty();
        assertThat(first.err()).matches("acknowledged 2 records of ledger in \\d+ ms; the new end offset is 2\n");
        assertThat(stale.exitCode()).isEqualTo(6);
        assertThat(stale.err()).contains("ends at offset 2, not at 1", "END_OFFSET_MISMATCH");
        assertThat(quiet).isEqualTo(new Shell(0, "", ""));
        assertThat(operator.output("consume ledger --until end -f %o:%k:%v:%h;"))
                .isEqualTo("0:k:a:by=test;1:k:b:by=test;2::c:;");
    }

    @Test
    void shouldPrintOffsetsInEveryFormat() throws IOException {
        operator.output("topic create formats -p 1");

        assertThat(produce("a\nb\n", "formats --expect-end-offset 0 -v").out()).isEqualTo("formats/0@0\nformats/0@1\n");
        assertThat(produce("c\n", "formats --expect-end-offset 2 -o name").out())
                .isEqualTo("formats/0@2\n");
        assertThat(produce("d\n", "formats --expect-end-offset 3 -o jsonl").out())
                .isEqualTo("{\"topic\":\"formats\",\"partition\":0,\"offset\":3}\n");
        assertThat(produce("e\nf\n", "formats --expect-end-offset 4 -o json").out())
                .containsIgnoringWhitespaces("\"records\":2,\"firstOffset\":4,\"lastOffset\":5}],\"endOffset\":6");
        assertThat(produce("x\n", "formats --expect-end-offset 4 -o json").out())
                .containsIgnoringWhitespaces("\"records\":0,\"partitions\":[],\"endOffset\":6");
    }

    @Test
    void shouldNeedAPartitionIfTheTopicHasSeveral() throws IOException {
        operator.output("topic create several -p 3");

        Shell without = produce("a\n", "several --expect-end-offset 0");

        assertThat(without.exitCode()).isEqualTo(2);
        assertThat(without.err()).contains("needs --partition", "3 partitions");
        assertThat(produce("a\n", "several --expect-end-offset 0 -p 3").exitCode())
                .isEqualTo(3);
        assertThat(produce("a\n", "several --expect-end-offset 0 -p 2 -v").out())
                .isEqualTo("several/2@0\n");
    }

    @Test
    void shouldAppendNothingOfAnInputThatCannotBeAppendedWhole() throws IOException {
        operator.output("topic create whole -p 1");
        byte[] noise = new byte[2 << 20];
        new Random(1).nextBytes(noise);

        Shell unreadable = produce("k=a\nb\n", "whole --expect-end-offset 0 --key-separator = --require-key");
        Shell empty = produce("", "whole --expect-end-offset 0");
        Shell large = produce(Base64.getMimeEncoder().encodeToString(noise), "whole --expect-end-offset 0");

        assertThat(unreadable.exitCode()).isEqualTo(2);
        assertThat(unreadable.err()).contains("line 2", "nothing was appended");
        assertThat(empty.exitCode()).isEqualTo(2);
        assertThat(empty.err()).contains("the input has no records");
        assertThat(large.exitCode()).isEqualTo(1);
        assertThat(large.err()).contains("does not fit one batch", "nothing was appended", "max.message.bytes");
        assertThat(operator.output("consume whole --until end")).isEmpty();
    }

    @Test
    void shouldAppendAnInputThatFitsTheTopicOnlyWhenCompressed() throws IOException {
        operator.output("topic create compressed -p 1");

        Shell run = produce(("v".repeat(999) + "\n").repeat(16_000), "compressed --expect-end-offset 0");

        assertThat(run.err()).contains("the new end offset is 16000");
    }

    @ParameterizedTest
    @CsvSource({
        "-1, -1 is negative",
        "end, --expect-end-offset",
        "0 --compression zstd, leave out --compression",
        "0 --input-format jsonl --keep-partitions, leave out --keep-partitions"
    })
    void shouldRejectOptionsThatDoNotApply(String options, String message) throws IOException {
        Shell run = produce("a\n", "absent --expect-end-offset " + options);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }

    private Shell produce(String input, String arguments) throws IOException {
        return Shell.run(
                "produce " + arguments + " --file %s -b %s",
                Files.writeString(inputFile, input),
                operator.cluster().bootstrap());
    }
}

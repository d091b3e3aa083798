package io.flotilla.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the manual's page, with a directory in place of its bucket. */
class BackupPageTest {
    private static final Path PAGE = Path.of("..", "..", "deploy", "docs", "backup.md");

    @Test
    void shouldBackUpAndRestoreAsThePageSays(@TempDir Path store) throws IOException {
        try (ArchivedCluster source = ArchivedCluster.start(3, store);
                ArchivedCluster drill = ArchivedCluster.withoutBackup(1)) {
            source.run("topic create orders -p 1");
            source.write("orders", 0, 0, 3);
            source.awaitPoint();

            assertThat(drill.operator
                            .run("topic create t --set remote.storage.enable=true")
                            .err())
                    .contains("set archive.url");
            assertThat(follow("source", source, store)).contains("complete", "remote.storage.enable");
            assertThat(follow("drill", drill, store)).contains("x".repeat(1_000));

            assertThat(source.read("orders-restored", 0)).isEqualTo(ArchivedCluster.numbers(0, 3));
        }
    }

    private static String follow(String mark, ArchivedCluster cluster, Path store) throws IOException {
        return Pattern.compile("(?ms)^```sh " + mark + "\n(.*?)^```$")
                .matcher(Files.readString(PAGE))
                .results()
                .flatMap(block -> block.group(1).lines())
                .map(line -> cluster.run(
                        line.replaceFirst("^flotilla ", "").replace("s3://backups/production", "file:" + store)))
                .collect(Collectors.joining());
    }
}

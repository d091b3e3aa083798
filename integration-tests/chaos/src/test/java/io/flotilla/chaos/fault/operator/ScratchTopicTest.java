package io.flotilla.chaos.fault.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScratchTopicTest {
    @Test
    void shouldDistinguishAnotherHistoryFromAReplicaThatLags(@TempDir Path directory) throws IOException {
        Path leader = segment(directory.resolve("1"), "abcd");
        Path lagging = segment(directory.resolve("2"), "ab");
        Path diverged = segment(directory.resolve("3"), "abX");

        assertThat(ScratchTopic.haveConflict(List.of(leader, lagging))).isFalse();
        assertThat(ScratchTopic.haveConflict(List.of(leader, lagging, diverged)))
                .isTrue();
    }

    private static Path segment(Path replica, String content) throws IOException {
        return Files.writeString(Files.createDirectory(replica).resolve("0.log"), content);
    }
}

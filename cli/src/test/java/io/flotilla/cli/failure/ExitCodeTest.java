package io.flotilla.cli.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExitCodeTest {

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN_TOPIC, 3",
        "TOPIC_ALREADY_EXISTS, 6",
        "INVALID_TOPIC_NAME, 2",
        "BROKER_NOT_AVAILABLE, 4",
        "UNKNOWN_BROKER, 3",
        "UNKNOWN_OPERATION, 3",
        "CONFLICT, 6",
        "UNKNOWN_GROUP, 3",
        "GROUP_NOT_EMPTY, 6",
        "NOT_AUTHENTICATED, 5",
        "NOT_AUTHORIZED, 5",
        "SECURITY_DISABLED, 6",
        "UNKNOWN_USER, 3",
        "TIMEOUT, 7",
        "NO_QUORUM, 7",
        "STORAGE_FAILURE, 1"
    })
    void shouldKeepItsNumbers(ErrorCode code, int number) {
        assertThat(ExitCode.of(code).number()).isEqualTo(number);
    }

    @Test
    void shouldGiveEachNumberOneMeaning() {
        assertThat(Arrays.stream(ExitCode.values()).map(ExitCode::number)).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void shouldExplainEveryErrorInThreeLines(ErrorCode code) {
        var failure = Failure.of("do it", new Refused(code, "first\n  second"));

        assertThat(failure.text())
                .startsWith("error: cannot do it\n  why: first; second (" + code + ")\n  try: ")
                .hasLineCount(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicas_room", "cluster_partition_count"})
    void shouldNotCallAFullClusterWrongUsage(String detail) {
        var failure = Failure.of(
                "create topic t", new Refused(ErrorCode.INVALID_PARTITION_COUNT, "full", Map.of(detail, "1")));

        assertThat(failure.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(failure.remedy()).startsWith("start more brokers").doesNotContain("--partitions");
    }

    @Test
    void shouldCallAnythingElseABug() {
        var failure = Failure.of("do it", new IllegalStateException("odd"));

        assertThat(failure.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(failure.text()).contains("IllegalStateException: odd", "this is a bug");
    }
}

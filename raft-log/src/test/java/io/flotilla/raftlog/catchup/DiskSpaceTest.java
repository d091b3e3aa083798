package io.flotilla.raftlog.catchup;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskSpaceTest {
    @ParameterizedTest
    @CsvSource({"1000, 900", "110, 25", "60, 10", "10, 0"})
    void shouldLeaveTheReserveOrHalfOfItForASmallFetch(long freeBytes, long largestFetchBytes) {
        DiskSpace space = new DiskSpace(() -> freeBytes, 100);

        assertThatCode(() -> space.require(largestFetchBytes)).doesNotThrowAnyException();
        assertThatThrownBy(() -> space.require(largestFetchBytes + 1))
                .isInstanceOf(InsufficientSpace.class)
                .hasMessageContaining("disk.reserve.bytes is 100");
    }
}

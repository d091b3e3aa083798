package io.flotilla.raftlog.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectIoTest {
    @ParameterizedTest
    @CsvSource({"4096, 4096", "2093056, 4096", "2097152, 2097152", "4198400, 2097152"})
    void shouldAlignASmallBufferToABlockAndALargeOneToAHugePage(int bytes, int alignment) {
        ByteBuffer buffer = DirectIo.allocate(bytes);

        assertThat(buffer.capacity()).isEqualTo(bytes);
        assertThat(buffer.alignmentOffset(0, alignment)).isZero();
    }
}

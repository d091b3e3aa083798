package io.flotilla.archive.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.archive.v1.PackExtent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CapturePackerTest {
    /** A week of rounds, ten times over, on a segment that never rolls. */
    @ParameterizedTest
    @ValueSource(ints = {70, 1_000})
    void shouldKeepFewExtentsOfASlowlyGrowingFileAndUploadEachByteAFewTimes(int bytesPerRound) {
        List<PackExtent> extents = new ArrayList<>();
        int fileBytes = 0;
        long uploaded = 0;
        int extentsMax = 0;

        for (int round = 0; round < 100_800; round++) {
            fileBytes += bytesPerRound;
            extents.subList(CapturePacker.keptOf(extents, fileBytes), extents.size())
                    .clear();
            int tail = fileBytes - CapturePacker.bytesOf(extents);
            extents.add(PackExtent.newBuilder().setLength(tail).build());
            uploaded += tail;
            extentsMax = Math.max(extentsMax, extents.size());
        }

        assertThat(extentsMax).isLessThan(64);
        assertThat(uploaded / fileBytes).isLessThan(16);
    }
}

package io.flotilla.archive.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.archive.format.ArchiveObjects;
import io.flotilla.archive.v1.PackExtent;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.state.RestoredReplica;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CaptureCacheTest {
    @Test
    void shouldDownloadTheCapturesBeyondItsLimit() throws IOException {
        CaptureCache cache = new CaptureCache(new ArchiveObjects(archive -> {
            throw new IOException("downloaded");
        }));
        var captured = new ArchiveObjects.Captured(
                RestoredReplica.empty(new PartitionId(new UUID(0, 1), 0), new PartitionSettings(1 << 20, 1 << 20)),
                List.of());
        List<PackExtent> extents = IntStream.range(0, 80)
                .mapToObj(number -> PackExtent.newBuilder()
                        .setPack("a/packs/" + number)
                        .setLength((int) CaptureCache.BYTES_MAX / 8)
                        .build())
                .toList();

        extents.forEach(extent -> cache.add(extent, captured));

        for (PackExtent extent : extents.subList(0, 8)) {
            assertThat(cache.read(extent)).isSameAs(captured);
        }
        for (PackExtent extent : extents.subList(8, 80)) {
            assertThatThrownBy(() -> cache.read(extent)).hasMessage("downloaded");
        }
    }
}

package io.flotilla.simulation.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.catchup.CatchUpSettings;
import io.flotilla.raftlog.catchup.FetchRequest;
import io.flotilla.raftlog.catchup.ReplicaFetcher;
import io.flotilla.raftlog.catchup.ReplicaManifest;
import io.flotilla.raftlog.catchup.ReplicaSource;
import io.flotilla.raftlog.catchup.StagedReplica;
import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.simulation.disk.SimulatedDisk;
import io.flotilla.simulation.disk.SyncRule;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** A replica is fetched to a disk that loses a segment when it is synced, and reports the error only once. */
class FailedFetchTest {
    private static final GroupId GROUP = new GroupId(new UUID(1, 1));
    private static final LogPosition POSITION = new LogPosition(1, 5);

    private final SimulatedDisk disk = new SimulatedDisk((name, directory) -> fateOf(name));
    private volatile boolean told;

    private SyncRule.Outcome fateOf(String name) {
        if (told || !name.endsWith(".log")) {
            return SyncRule.Outcome.DONE;
        }
        told = true;
        return SyncRule.Outcome.REFUSED;
    }

    /** The segment of another broker's replica. */
    private record Offer(ByteBuffer segment) implements ReplicaSource.Offer {
        static Offer ofOneBatch() {
            BatchBuilder batch = new BatchBuilder(Compression.NONE, 1_000);
            assertThat(batch.tryAppend(1, null, new byte[100], List.of())).isTrue();
            ByteBuffer segment = batch.build(-1, (short) -1, -1);
            RecordBatch.place(segment, segment.position(), 0, 1);
            return new Offer(segment);
        }

        @Override
        public ReplicaManifest manifest() {
            CRC32C crc = new CRC32C();
            crc.update(segment.duplicate());
            SegmentSummary summary = new SegmentSummary(0, segment.remaining(), (int) crc.getValue());
            return new ReplicaManifest(GROUP, POSITION, ByteBuffer.allocate(0), List.of(summary));
        }

        @Override
        public ByteBuffer read(long baseOffset, int position, int length) {
            return segment.slice(segment.position() + position, length);
        }

        @Override
        public String origin() {
            return "another broker";
        }
    }

    @Test
    void shouldFetchASegmentAgainThatTheDiskHasLost() throws IOException {
        Path directory = disk.fileSystem().getPath("/replica");
        DurableFiles.createDirectory(directory);
        Offer offer = Offer.ofOneBatch();
        try (ReplicaFetcher fetcher = new ReplicaFetcher((group, minIndex, known) -> offer, CatchUpSettings.DEFAULT)) {
            StagedReplica staged = new StagedReplica(directory, "checkpoint");

            LogPosition fetched = fetcher.fetch(new FetchRequest(
                            GROUP, 0, () -> KnownPrefix.NONE, staged, manifest -> 1, manifest -> false, false))
                    .join();

            assertThat(fetched).isEqualTo(POSITION);
            assertThat(fetcher.fetchedBytes()).isEqualTo(2L * offer.segment().remaining());
        }
    }
}

package io.flotilla.raftlog.catchup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.raft.DivergedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.segment.SegmentVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaFetcherTest {
    private static final GroupId GROUP = new GroupId(new UUID(1, 1));
    private static final LogPosition POSITION = new LogPosition(1, 10);
    private static final KnownPrefix PREFIX = new KnownPrefix(0, 4, 1);
    private static final ZeroedOffer DIFFERENT = new ZeroedOffer(List.of(new SegmentSummary(0, 4, 0)), PREFIX);

    @Test
    void shouldNotReportAConflictIfACompactionReplacedTheFilesAfterTheOffer(@TempDir Path directory)
            throws IOException {
        ZeroedOffer compacted = new ZeroedOffer(List.of(), KnownPrefix.NONE);

        assertThat(fetch(directory, List.of(DIFFERENT, compacted))).isEqualTo(POSITION);
    }

    @Test
    void shouldReportAConflictThatASecondOfferConfirms(@TempDir Path directory) {
        assertThatThrownBy(() -> fetch(directory, List.of(DIFFERENT, DIFFERENT)))
                .hasCauseInstanceOf(DivergedMember.class);
    }

    private static LogPosition fetch(Path directory, List<ZeroedOffer> offers) throws IOException {
        Files.write(directory.resolve(SegmentVerifier.nameOf(0)), new byte[] {1, 2, 3, 4});
        StagedReplica staged = new StagedReplica(directory, "checkpoint");
        FetchRequest request =
                new FetchRequest(GROUP, 0, () -> PREFIX, staged, manifest -> 1, manifest -> false, false);
        Iterator<ZeroedOffer> remaining = offers.iterator();
        try (ReplicaFetcher fetcher =
                new ReplicaFetcher((group, minIndex, known) -> remaining.next(), CatchUpSettings.DEFAULT)) {
            return fetcher.fetch(request).join();
        }
    }

    /** An offer whose segments consist of zeros. */
    private record ZeroedOffer(List<SegmentSummary> segments, KnownPrefix known) implements ReplicaSource.Offer {
        @Override
        public ReplicaManifest manifest() {
            return new ReplicaManifest(GROUP, POSITION, ByteBuffer.allocate(1), segments, known);
        }

        @Override
        public ByteBuffer read(long baseOffset, int position, int length) {
            return ByteBuffer.allocate(length);
        }

        @Override
        public String origin() {
            return "broker 2";
        }
    }
}

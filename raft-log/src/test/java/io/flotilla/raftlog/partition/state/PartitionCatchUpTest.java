package io.flotilla.raftlog.partition.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.catchup.CatchUpSettings;
import io.flotilla.raftlog.catchup.ReplicaFetcher;
import io.flotilla.raftlog.catchup.ReplicaSource;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.LogPosition;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartitionCatchUpTest {
    private static final PartitionId ID = new PartitionId(new UUID(1, 1), 0);

    @Test
    void shouldPostponeCompactionsOnlyFromTheSecondFetchInARow(@TempDir Path directory) {
        try (ReplicaFetcher fetcher = new ReplicaFetcher(ReplicaSource.NONE, CatchUpSettings.DEFAULT)) {
            PartitionCatchUp catchUp = new PartitionCatchUp(
                    ID, ID.groupId(), directory.resolve("replica"), fetcher, () -> true, () -> LogPosition.NONE);

            var unusedFirst = catchUp.fetchForRepair(10); // retries until the fetcher closes
            assertThat(catchUp.isRepeating()).isFalse();

            var unusedSecond = catchUp.fetchForRepair(20);
            assertThat(catchUp.isRepeating()).isTrue();
        }
    }
}

package io.flotilla.raftlog.partition.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.index.InMemoryIndexStore;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.rules.TransactionTable;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.segment.LogEnd;
import io.flotilla.raftlog.segment.SegmentedLog;
import io.flotilla.raftlog.transaction.LogTransactions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AppliedLogTest implements AppliedLog.Owner {
    private final AppliedLog applied = new AppliedLog(this);
    private final List<SegmentedLog> versions = new ArrayList<>();
    private final List<SegmentedLog> discarded = new ArrayList<>();
    private final Path root;

    AppliedLogTest(@TempDir Path root) {
        this.root = root;
    }

    @AfterEach
    void closeLogs() throws IOException {
        for (SegmentedLog log : versions) {
            log.close();
        }
    }

    @Test
    void shouldRepeatAReadDuringWhichTheSegmentsWereReplaced() throws IOException {
        assertThat(readDuringReplacements(2)).isSameAs(versions.get(2));
        assertThat(discarded).isEqualTo(versions.subList(0, 2));
    }

    @Test
    void shouldRefuseAReadDuringTenTimesTheReplacements() {
        assertThatThrownBy(() -> readDuringReplacements(10 * AppliedLog.READ_ATTEMPTS_MAX))
                .isInstanceOfSatisfying(
                        Refused.class,
                        refused -> assertThat(refused.code().retriable()).isTrue());
        assertThat(discarded).hasSize(AppliedLog.READ_ATTEMPTS_MAX);
    }

    /** Returns the version that the read's result is from. */
    private SegmentedLog readDuringReplacements(int replacements) throws IOException {
        openNextVersion();
        return applied.inOneVersion(
                open -> {
                    if (versions.size() <= replacements) {
                        openNextVersion();
                    }
                    return open;
                },
                discarded::add);
    }

    private void openNextVersion() throws IOException {
        LogIndex index = new InMemoryIndexStore().of(new GroupId(new UUID(1, 1)));
        SegmentedLog log = SegmentedLog.open(Files.createTempDirectory(root, "log"), 1 << 20, index, 0, LogEnd.EMPTY);
        versions.add(log);
        applied.transactions(new LogTransactions(log, index, TransactionTable.State.NONE));
        applied.opened(log, LogPosition.NONE);
    }

    @Override
    public boolean hasFailed() {
        return false;
    }

    @Override
    public void failed(Throwable cause) {
        throw new AssertionError(cause);
    }

    @Override
    public Refused storageFailure() {
        throw new AssertionError("the log is open");
    }
}

package io.flotilla.raftlog.raft.ratis.shared;

import static io.flotilla.raftlog.raft.ratis.shared.SteppedLog.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.DamagedMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shared log's costs and failure handling. The simulation of crash states checks its durability. */
class SharedLogTest {
    private static final int LARGE = 60_000;

    private final SteppedLog log;
    private final MemberLog one;
    private final MemberLog two;

    SharedLogTest(@TempDir Path root) throws IOException {
        log = new SteppedLog(root);
        one = log.open(1);
        two = log.open(2);
    }

    @Test
    void shouldSyncOnceForAllThatWaits() {
        var all = List.of(one.append(entry(1, 0, 10)), two.append(entry(1, 0, 10)), one.append(entry(1, 1, 10)));
        assertThat(all).noneMatch(CompletableFuture::isDone);
        assertThat(one.durableIndex()).isEqualTo(-1);

        log.work();

        assertThat(all).map(durable -> durable.getNow(-1L)).containsExactly(0L, 0L, 1L);
        assertThat(log.syncs).hasSize(1);
    }

    @Test
    void shouldUseItsFilesAgainAndCopyOnlyWhatIsStillNeeded() throws IOException {
        log.write(two, entry(1, 0, 10));

        for (int index = 0; index < 400; index++) { // more than ten times what the files hold
            assertThat(log.write(one, entry(1, index, LARGE))).isTrue();
            one.purge(index - 1);
        }

        assertThat(log.files()).hasSizeLessThanOrEqualTo(16);
        assertThat(log.ownEntries(1)).isEmpty();
        assertThat(log.ownEntries(2)).containsExactly(entry(1, 0, 10));
    }

    @Test
    void shouldAskForACheckpointBeforeItCopiesMuch() throws IOException {
        for (int index = 0; index < 24; index++) {
            log.write(one, entry(1, index, LARGE));
        }

        assertThat(log.checkpointsWanted).isOne();
        assertThat(log.ownEntries(1)).isEmpty();
    }

    @Test
    void shouldFailAMemberForGoodAfterAFailedWriteAndServeTheOthers() throws IOException {
        Files.delete(log.folder());
        assertThat(log.write(one, entry(1, 0, 10))).isFalse();

        Files.createDirectory(log.folder());

        assertThat(log.write(one, entry(1, 1, 10))).isFalse();
        assertThat(log.write(two, entry(1, 0, 10))).isTrue();
        assertThat(log.failures).hasSize(1);
    }

    @Test
    void shouldRefuseEntriesAndLoseNoneWhileItsOldestFileCannotBeFreed() throws IOException {
        log.write(two, entry(1, 0, 10));
        Path obstacle = Files.createDirectories(log.own(2).directory().resolve("log_inprogress_0/in-the-way"));
        for (int index = 0; index < 40; index++) {
            log.write(one, entry(1, index, LARGE));
        }
        assertThat(log.failures).singleElement().asString().contains("is full, and its oldest file cannot be freed");

        Files.delete(obstacle);
        log.shared.close();

        assertThat(log.ownEntries(2)).containsExactly(entry(1, 0, 10));
        assertThat(log.ownEntries(1)).hasSize((int) one.durableIndex() + 1);
        assertThat(log.folder()).doesNotExist();
    }

    @Test
    void shouldServeNoEntryThatTheDiskHasChanged() throws IOException {
        log.write(one, entry(1, 0, 100));
        one.release(0);

        log.flipBit(100);

        assertThatThrownBy(() -> one.read(0)).isInstanceOf(DamagedMember.class);
        assertThat(log.failures).hasSize(1);
        log.shared.close();
        assertThatThrownBy(() -> log.requireSettled(1)).isInstanceOf(DamagedMember.class);
    }

    /** The positions are those of every field of a write and of its record. */
    @ParameterizedTest
    @ValueSource(ints = {0, 4, 11, 15, 16, 20, 23, 24, 39, 47, 55, 63, 64, 150})
    void shouldMissADamagedRecordThatHadReplacedAnother(int position) throws IOException {
        log.write(one, entry(1, 0, 100));
        one.truncate(0);
        log.write(one, entry(2, 0, 100));
        log.write(one, entry(2, 1, 100));
        log.write(two, entry(1, 0, 100));

        log.flipBit(Records.BLOCK_BYTES + position);
        log.replay();

        assertThatThrownBy(() -> log.requireSettled(1)).isInstanceOf(DamagedMember.class);
        log.requireSettled(2);
        assertThat(log.ownEntries(2)).containsExactly(entry(1, 0, 100));
    }

    @Test
    void shouldMissAWholeLogThatIsGone() throws IOException {
        log.write(one, entry(1, 0, 10));

        DurableFiles.deleteDirectory(log.folder());
        log.replay();

        assertThatThrownBy(() -> log.requireSettled(1)).hasMessageContaining("were lost from the shared Raft log");
    }

    @Test
    void shouldNotReplayEntriesOfADeletedGroupIntoItsSuccessor() throws IOException {
        log.write(one, entry(1, 0, 10));
        log.shared.abandon(SteppedLog.group(1));
        DurableFiles.deleteDirectory(log.own(1).directory());
        log.open(1);

        log.replay();

        assertThat(log.ownEntries(1)).isEmpty();
    }
}

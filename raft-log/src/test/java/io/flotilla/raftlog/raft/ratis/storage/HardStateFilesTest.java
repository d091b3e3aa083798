package io.flotilla.raftlog.raft.ratis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HardStateFilesTest {
    private final List<Path> synced = new ArrayList<>();
    private final List<IOException> failures = new ArrayList<>();
    private final Path current;
    private final HardStateFiles files;
    private boolean syncFails;

    HardStateFilesTest(@TempDir Path directory) throws IOException {
        this.current = Files.createDirectory(GroupDirectories.current(directory));
        this.files = new HardStateFiles(directory, RaftStorageMetadata.getDefault(), this::sync, failures::add);
    }

    private void sync(Path directory) throws IOException {
        if (syncFails) {
            throw new IOException("injected");
        }
        synced.add(directory);
    }

    @Test
    void shouldSyncTheDirectoryOnceForEachChange() throws IOException {
        files.persist(vote(1));
        files.persist(vote(1));
        files.persist(vote(2));

        assertThat(synced).containsExactly(current, current);
    }

    @Test
    void shouldRefuseAllUseAfterAFailedSync() {
        syncFails = true;
        assertThatThrownBy(() -> files.persist(vote(1))).hasMessageContaining("injected");
        syncFails = false;

        assertThat(failures).hasSize(1);
        assertThatThrownBy(files::getMetadata).hasMessageContaining("injected");
        assertThatThrownBy(() -> files.persist(vote(2))).hasMessageContaining("injected");
    }

    @Test
    void shouldKeepThePreviousVoteAndRefuseAllUseAfterAFailedWrite() throws IOException {
        files.persist(vote(1));
        Path obstacle = Files.createDirectory(current.resolve("raft-meta.new"));

        assertThatThrownBy(() -> files.persist(vote(2))).hasMessageContaining("check its disk");
        Files.delete(obstacle);

        assertThat(failures).hasSize(1);
        assertThatThrownBy(files::getMetadata).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> files.persist(vote(3))).isInstanceOf(IOException.class);
        assertThat(VoteFile.read(current.resolve("raft-meta"))).contains(new VoteFile(1, "1-a"));
    }

    @Test
    void shouldNeitherWriteNorReportAFailureOnceItsMemberHasStopped() throws IOException {
        files.persist(vote(1));
        files.close();

        assertThatThrownBy(() -> files.persist(vote(2))).hasMessageContaining("has stopped");

        assertThat(failures).isEmpty();
        assertThat(files.getMetadata()).isEqualTo(vote(1));
        assertThat(VoteFile.read(current.resolve("raft-meta"))).contains(new VoteFile(1, "1-a"));
    }

    private static RaftStorageMetadata vote(long term) {
        return RaftStorageMetadata.valueOf(term, RaftPeerId.valueOf("1-a"));
    }
}

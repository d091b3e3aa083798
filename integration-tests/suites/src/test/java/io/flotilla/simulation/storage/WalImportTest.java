package io.flotilla.simulation.storage;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.LogSharing;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.RatisHost;
import io.flotilla.raftlog.raft.ratis.storage.GroupDirectories;
import io.flotilla.raftlog.raft.ratis.store.GroupStore;
import io.flotilla.raftlog.raft.ratis.store.MemberStorage;
import io.flotilla.raftlog.raft.ratis.wal.EntryLog;
import io.flotilla.simulation.disk.CrashImage;
import io.flotilla.simulation.disk.CrashStates;
import io.flotilla.simulation.disk.SimulatedDisk;
import io.flotilla.simulation.disk.SyncRule;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.ratis.server.storage.ExternalHardState;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member's directory is imported whole, wherever the power is cut. */
class WalImportTest {
    private static final GroupId GROUP = SteppedWal.group(1);
    private static final PeerId SELF = PeerId.of(1, "a");
    private static final LogPosition CHECKPOINT = new LogPosition(1, 5);
    private static final int PROPOSALS = 12;
    private static final int PROPOSAL_BYTES = 500;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheVoteThePeersAndAllEntriesAfterTheCheckpoint(boolean crashed, @TempDir Path directory)
            throws IOException {
        SimulatedDisk disk = written(directory, crashed);
        List<CrashImage> images = new ArrayList<>();
        SplittableRandom random = new SplittableRandom(1);
        disk.observe(
                (operation, changed) -> CrashStates.visitAll(disk, new CrashStates.Limits(2, 2), random, images::add));

        assertWhole(disk);

        assertThat(images).hasSizeGreaterThan(50);
        for (CrashImage image : images) {
            assertWhole(image.disk());
        }
    }

    private static RaftSettings settings(Path directory, LogSharing sharing) {
        return RaftSettings.in(directory).withLog(new RaftSettings.Log(8 << 10, 64 << 10, 0, sharing));
    }

    /** Returns a disk with the files of a host that has stopped, or that was still running. */
    private static SimulatedDisk written(Path directory, boolean crashed) throws IOException {
        RaftSettings settings = settings(directory, LogSharing.NONE);
        try (RatisHost host = RatisHost.open(settings, SELF, group -> Optional.of(new Fixed(LogPosition.NONE)))) {
            host.start();
            ReplicatedGroup group = host.create(GROUP, List.of(host.peer()));
            await().until(() -> group.leadership().ready());
            for (int index = 1; index <= PROPOSALS; index++) {
                group.propose(ByteBuffer.allocate(PROPOSAL_BYTES + index)).join();
            }
            if (crashed) {
                return copyOf(directory);
            }
        }
        return copyOf(directory);
    }

    private static SimulatedDisk copyOf(Path directory) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(SyncRule.HONEST);
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.filter(found -> !found.equals(directory)).toList()) {
                Path copy = disk.fileSystem().getPath("/raft/" + directory.relativize(path));
                if (Files.isDirectory(path)) {
                    DurableFiles.createDirectory(copy);
                } else {
                    DurableFiles.replace(copy, ByteBuffer.wrap(Files.readAllBytes(path)));
                }
            }
        }
        return disk;
    }

    private static void assertWhole(SimulatedDisk disk) throws IOException {
        Path raft = disk.fileSystem().getPath("/raft");
        RaftSettings settings = settings(raft, LogSharing.ofAll(1));
        try (GroupStore store = GroupStore.of(settings, SELF, new GroupDirectories(raft), RaftObserver.NONE)) {
            assertThat(store.recover()).containsExactly(GROUP);
            MemberStorage storage = store.openExisting(GROUP, new Fixed(CHECKPOINT));

            ExternalHardState hardState = storage.externalHardState().orElseThrow();
            assertThat(hardState.getMetadata().getTerm()).isEqualTo(1);
            assertThat(hardState.getMetadata().getVotedFor()).hasToString(SELF.value());
            assertThat(hardState.configuration()).isPresent();
            EntryLog log = storage.externalLog().orElseThrow();
            assertThat(log.durableIndex()).isEqualTo(PROPOSALS);
            for (long index = CHECKPOINT.index() + 1; index <= PROPOSALS; index++) {
                assertThat(requireNonNull(log.read(index))
                                .getStateMachineLogEntry()
                                .getLogData())
                        .hasSize(PROPOSAL_BYTES + (int) index);
            }
            assertThat(raft.resolve(GROUP.toString())).doesNotExist();
        }
    }

    /** A state machine that stays at one checkpoint. */
    private record Fixed(LogPosition position) implements ReplicatedState {
        @Override
        public LogPosition open() {
            return position;
        }

        @Override
        public Object apply(LogPosition at, ByteBuffer entry) {
            return at;
        }

        @Override
        public void applied(LogPosition at) {}

        @Override
        public LogPosition checkpoint() {
            return position;
        }

        @Override
        public void leadershipChanged(Leadership leadership) {}

        @Override
        public void failed(Throwable cause) {}

        @Override
        public void close() {}
    }
}

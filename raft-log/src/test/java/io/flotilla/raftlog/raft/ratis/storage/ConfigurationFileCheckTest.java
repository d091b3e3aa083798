package io.flotilla.raftlog.raft.ratis.storage;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks configuration files whose entry has been purged from the log. */
class ConfigurationFileCheckTest {
    private static final GroupId GROUP = new GroupId(new UUID(4, 1));
    private static final LogPosition END = new LogPosition(3, 100);

    @TempDir
    @SuppressWarnings("NullAway.Init") // by JUnit
    private Path directory;

    @Test
    void shouldTakeThePeersThatItsWatermarkKnows() throws IOException {
        ConfigurationFile file = peersOf(3, 50);

        assertThatCode(() -> check(new HardStateWatermark(3, "", END, file.position(), file.crc(), LogPosition.NONE)))
                .doesNotThrowAnyException();
    }

    @Test
    void shouldRefuseNewerPeersThanItsWatermarkKnows() throws IOException {
        ConfigurationFile file = peersOf(3, 50);

        assertThatThrownBy(() ->
                        check(new HardStateWatermark(3, "", END, new LogPosition(2, 20), file.crc(), LogPosition.NONE)))
                .isInstanceOf(DamagedMember.class)
                .hasMessageContaining("is not in its log");
    }

    @Test
    void shouldAcceptAPurgedConfigurationThatIsNewerThanAStaleWatermark() throws IOException {
        HardStateWatermark stale = watermarkOf(peersOf(2, 20), new LogPosition(2, 49));
        peersOf(3, 50);

        assertThatCode(() -> check(stale)).doesNotThrowAnyException();
    }

    @Test
    void shouldAcceptAPurgedConfigurationWithTheWatermarkThatTheGroupWasCreatedWith() throws IOException {
        peersOf(1, 0);

        assertThatCode(() -> check(HardStateWatermark.startingAt(LogPosition.NONE)))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest(name = "term {0}, index {1}")
    @CsvSource({"4, 50", "1, 50", "3, 20", "3, 101", "2, 19"})
    void shouldRefuseAConfigurationThatCannotHaveFollowedAStaleWatermark(long term, long index) throws IOException {
        HardStateWatermark stale = watermarkOf(peersOf(2, 20), new LogPosition(2, 49));
        peersOf(term, index);

        assertThatThrownBy(() -> check(stale)).isInstanceOf(DamagedMember.class);
    }

    @Test
    void shouldAcceptTheRecordedConfigurationAsInstallSnapshotRewritesIt() throws IOException {
        HardStateWatermark watermark = watermarkOf(peersOf(3, 50), END);
        peersOf(0, 50);

        assertThatCode(() -> check(watermark)).doesNotThrowAnyException();
    }

    @Test
    void shouldAcceptAnOlderConfigurationOnlyIfTheRecordedOneWillBeAppliedAgain() throws IOException {
        LogPosition newest = new LogPosition(2, 1);
        Optional<HardStateWatermark> watermark = Optional.of(watermarkOf(peersOf(2, 1), newest));
        peersOf(1, 0);
        LogContent log = logOf(configuration(1, 0), configuration(2, 1));
        ConfigurationFileCheck peers = ConfigurationFileCheck.read(GROUP, directory, watermark);

        assertThatCode(() -> peers.check(log, LogPosition.NONE)).doesNotThrowAnyException();
        assertThatThrownBy(() -> peers.check(log, newest))
                .hasMessageContaining("but the member had the configuration at");
    }

    @Test
    void shouldDoWithoutAWatermark() throws IOException {
        peersOf(3, 50);

        assertThatCode(() -> ConfigurationFileCheck.read(GROUP, directory, Optional.empty())
                        .check(LogContent.NONE, END))
                .doesNotThrowAnyException();
    }

    @Test
    void shouldTakeTheFirstPeersThoughALaterLeaderReplacedTheirEntry() throws IOException {
        peersOf(1, 0);
        LogContent log = logOf(configuration(2, 0));

        assertThatCode(() -> ConfigurationFileCheck.read(GROUP, directory, Optional.empty())
                        .check(log, log.last()))
                .doesNotThrowAnyException();
    }

    @Test
    void shouldRefusePeersThatTheLogHoldsOtherwise() throws IOException {
        peersOf(2, 0);
        LogContent log = logOf(configuration(1, 0));

        assertThatThrownBy(() -> ConfigurationFileCheck.read(GROUP, directory, Optional.empty())
                        .check(log, log.last()))
                .isInstanceOf(DamagedMember.class)
                .hasMessageContaining("differs from the log's entry there");
    }

    private static HardStateWatermark watermarkOf(ConfigurationFile peers, LogPosition flushed) {
        return new HardStateWatermark(flushed.term(), "", flushed, peers.position(), peers.crc(), LogPosition.NONE);
    }

    private LogContent logOf(LogEntryProto... entries) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes("RaftLog1".getBytes(StandardCharsets.US_ASCII));
        for (LogEntryProto entry : entries) {
            ByteArrayOutputStream framed = new ByteArrayOutputStream();
            entry.writeDelimitedTo(framed);
            CRC32C crc = new CRC32C();
            crc.update(framed.toByteArray());
            framed.writeTo(file);
            file.writeBytes(ByteBuffer.allocate(Integer.BYTES)
                    .putInt((int) crc.getValue())
                    .array());
        }
        Path current = GroupDirectories.current(directory);
        Files.write(current.resolve("log_inprogress_0"), file.toByteArray());
        return LogContent.read(GROUP, current, 1 << 20, Set.of(0L));
    }

    private void check(HardStateWatermark watermark) throws IOException {
        ConfigurationFileCheck.read(GROUP, directory, Optional.of(watermark)).check(LogContent.NONE, END);
    }

    private ConfigurationFile peersOf(long term, long index) throws IOException {
        Path file = GroupDirectories.configurationFile(directory);
        Files.createDirectories(GroupDirectories.current(directory));
        Files.write(file, configuration(term, index).toByteArray());
        return ConfigurationFile.read(file).orElseThrow();
    }

    private static LogEntryProto configuration(long term, long index) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(RaftPeerProto.newBuilder()
                                .setId(ByteString.copyFromUtf8("1-a"))
                                .setAddress("127.0.0.1:1")))
                .build();
    }
}

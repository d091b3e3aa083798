package io.flotilla.chaos.fault.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamageTest {
    private static final String SEGMENT = "00000000000000000000.log";

    @TempDir
    @SuppressWarnings("NullAway.Init") // set before each test
    Path directory;

    @Test
    void shouldRemainUntilTheByteIsAsItWas() throws IOException {
        Damage damage = damage(SEGMENT, "abcdef", "abXdef");
        damage.apply();

        assertThat(damage.remains()).isTrue();
        Files.writeString(directory.resolve(SEGMENT), "abXdef and more");
        assertThat(damage.remains()).isTrue();
        damage.revert();

        assertThat(directory.resolve(SEGMENT)).hasContent("abcdef and more");
        assertThat(damage.remains()).isFalse();
    }

    @Test
    void shouldNotTakeAnotherFileForTheDamagedOneBecauseOfOneByte() throws IOException {
        Damage damage = damage("raft-meta", "term=7 for 2-a2", "term=7 for 2-a3");
        damage.apply();

        assertThat(damage.remains()).isTrue();
        Files.writeString(directory.resolve("raft-meta"), "term=8 for 1-b3");
        assertThat(damage.remains()).isFalse();
    }

    @Test
    void shouldRemainWhileAFileIsShort() throws IOException {
        Damage damage = damage(SEGMENT, "abcdef", "abc");
        damage.apply();

        assertThat(damage.remains()).isTrue();
        Files.writeString(directory.resolve(SEGMENT), "abcde");
        assertThat(damage.remains()).isFalse();
    }

    @Test
    void shouldPutADeletedFileBack() throws IOException {
        Damage damage = damage("checkpoint", "abcdef", null);
        damage.apply();

        assertThat(damage.remains()).isTrue();
        damage.revert();

        assertThat(directory.resolve("checkpoint")).hasContent("abcdef");
    }

    @Test
    void shouldFollowAFileOfTheRaftLogThatWasClosed() throws IOException {
        Damage damage = damage("log_inprogress_7", "abcdef", "abXdef");
        damage.apply();

        Files.move(directory.resolve("log_inprogress_7"), directory.resolve("log_7-9"));

        assertThat(damage.remains()).isTrue();
    }

    @Test
    void shouldGoWithItsDirectory() throws IOException {
        Path log = Files.createDirectory(directory.resolve("current"));
        Files.writeString(log.resolve("log_0-6"), "abcdef");
        Files.writeString(log.resolve("log_7-9"), "ghi");
        Damage damage = damage("current/log_0-6", "abcdef", null);
        damage.apply();
        assertThat(damage.isDone()).isTrue();

        Files.move(log, directory.resolve("set aside"));

        assertThat(damage.remains()).isFalse();
        damage.revert();
        assertThat(log).doesNotExist();
    }

    @Test
    void shouldNotMissAFileOfTheRaftLogThatIsPurged() throws IOException {
        Damage damage = damage("log_0-6", "abcdef", null);
        damage.apply();
        assertThat(damage.remains()).isTrue();

        Files.writeString(directory.resolve("log_inprogress_7"), "what follows");

        assertThat(damage.remains()).isFalse();
    }

    @Test
    void shouldDoWithoutAMarkOfWhatWasFetchedButNotWithADamagedOne() throws IOException {
        assertThat(damage("installed", "mark", null).isHarmless()).isTrue();
        assertThat(damage("installed", "mark", "marx").isHarmless()).isFalse();
        assertThat(damage("checkpoint", "abc", null).isHarmless()).isFalse();
        assertThat(damage("checkpoint", "abc", "abd").isHarmless()).isFalse();
    }

    @Test
    void shouldTellPaddingFromEntries() throws IOException {
        byte[] entries = Arrays.copyOf("entry".getBytes(StandardCharsets.US_ASCII), 20);
        byte[] inEntry = entries.clone();
        inEntry[4] ^= 1;
        byte[] inZeros = entries.clone();
        inZeros[15] ^= 1;

        assertThat(damage("log_inprogress_7", entries, inEntry).isHarmless()).isFalse();
        assertThat(damage("log_inprogress_7", entries, inZeros).isHarmless()).isTrue();
        assertThat(damage("00000000000000000000.log", entries, inZeros).isHarmless())
                .isFalse();
    }

    @Test
    void shouldTellACommentFromAVote() throws IOException {
        assertThat(damage("raft-meta", "#Monday\nterm=7\n", "#Mondax\nterm=7\n").isHarmless())
                .isTrue();
        assertThat(damage("raft-meta", "#Monday\nterm=7\n", "#Monday\nterm=6\n").isHarmless())
                .isFalse();
    }

    @Test
    void shouldTellAVoteThatBindsMoreFromOneThatForgets() throws IOException {
        String open = "term=7\nvotedFor=\n";
        String voted = "term=7\nvotedFor=2\n";
        String later = "term=8\nvotedFor=\n";

        assertThat(damage("raft-meta", open, voted).isHarmless()).isTrue();
        assertThat(damage("raft-meta", voted, later).isHarmless()).isTrue();
        assertThat(damage("raft-meta", voted, open).isHarmless()).isFalse();
        assertThat(damage("raft-meta", later, voted).isHarmless()).isFalse();
        assertThat(damage("raft-meta", voted, "term=7\nvotedFor=3\n").isHarmless())
                .isFalse();
        assertThat(damage("raft-meta", open, "term=7\n").isHarmless()).isFalse();
        assertThat(damage("raft-meta", open, "term=x\nvotedFor=2\n").isHarmless())
                .isFalse();
    }

    @Test
    void shouldTakeAnEarlierCheckpointForOneAfterACrashButNoOtherDamage() throws IOException {
        assertThat(damage("checkpoint", Corruption.SWAP, "abc", "abd").isHarmless())
                .isTrue();
        assertThat(damage("metadata.snapshot", Corruption.SWAP, "abc", "abd").isHarmless())
                .isTrue();
        assertThat(damage("checkpoint", Corruption.FLIP, "abc", "abd").isHarmless())
                .isFalse();
        assertThat(damage("metadata.snapshot", Corruption.FLIP, "abc", "abd").isHarmless())
                .isFalse();
    }

    @Test
    void shouldDoWithoutWhatTheIndexBuildsAgain() throws IOException {
        var index = new StorageUnit("index", OptionalInt.empty(), List.of(directory), List.of());

        assertThat(deleted(index, "000004.sst").isHarmless()).isTrue();
        assertThat(deleted(index, "000007.log").isHarmless()).isTrue();
        assertThat(deleted(index, "MANIFEST-000005").isHarmless()).isTrue();
        assertThat(deleted(index, "MANIFEST-000005").isLossOfNumberedFile()).isTrue();
        assertThat(deleted(index, "CURRENT").isHarmless()).isFalse();
        assertThat(damage("00000000000000000000.log", "abc", null).isLossOfNumberedFile())
                .isFalse();
        assertThat(damage("00000000000000000000.log", "abc", null).isHarmless()).isFalse();
    }

    private Damage deleted(StorageUnit storageUnit, String name) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "rows");
        return new Damage(storageUnit, file, Corruption.DELETE, "", Files.readAllBytes(file), null);
    }

    private Damage damage(String name, Corruption corruption, String before, String after) throws IOException {
        Path file = Files.writeString(directory.resolve(name), before);
        var storageUnit = new StorageUnit("partition 1", OptionalInt.of(1), List.of(directory), List.of());
        return new Damage(
                storageUnit, file, corruption, "", Files.readAllBytes(file), after.getBytes(StandardCharsets.US_ASCII));
    }

    private Damage damage(String name, String before, @Nullable String after) throws IOException {
        return damage(
                name,
                before.getBytes(StandardCharsets.US_ASCII),
                after == null ? null : after.getBytes(StandardCharsets.US_ASCII));
    }

    private Damage damage(String name, byte[] before, byte @Nullable [] after) throws IOException {
        Path file = Files.write(directory.resolve(name), before);
        var storageUnit = new StorageUnit("partition 1", OptionalInt.of(1), List.of(directory), List.of());
        return new Damage(storageUnit, file, Corruption.FLIP, "", before, after);
    }
}

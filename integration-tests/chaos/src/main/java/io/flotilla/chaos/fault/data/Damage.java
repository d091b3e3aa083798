package io.flotilla.chaos.fault.data;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The corruption of one file: its content before and after, and whether the damage is still there. */
public final class Damage {
    private static final Pattern RAFT_LOG = Pattern.compile("log_(?:inprogress_(\\d+)|(\\d+)-(\\d+))");
    /** Allowed after the last entry of a Raft log, since its checksum may end with zeros that are not padding. */
    private static final int CHECKSUM_BYTES = 4;

    /** Files whose earlier state is also what a crash can leave. */
    private static final Set<String> OUTDATED_IS_SOUND = Set.of("installed", "checkpoint", "metadata.snapshot");

    /** Files that are replaced as a whole. A new version can have the damaged byte at the same position by chance. */
    private static final Set<String> REPLACED_AS_A_WHOLE = Set.of(
            "raft-meta",
            "raft-meta.conf",
            "installed",
            "checkpoint",
            "metadata.snapshot",
            "meta.properties",
            "meta.properties.copy");

    private final StorageUnit storageUnit;
    private final String kind;
    private final Path file;
    private final Corruption corruption;
    private final String description;
    private final byte[] before;
    private final byte @Nullable [] after;

    /**
     * @param description completes the sentence "the disk did a …"
     * @param after       the content then; null if the file is gone
     */
    Damage(
            StorageUnit storageUnit,
            Path file,
            Corruption corruption,
            String description,
            byte[] before,
            byte @Nullable [] after)
            throws IOException {
        this.storageUnit = storageUnit;
        this.kind = storageUnit.kindOf(file);
        this.file = file;
        this.corruption = corruption;
        this.description = description;
        this.before = before;
        this.after = after;
    }

    public StorageUnit unit() {
        return storageUnit;
    }

    public Corruption mutation() {
        return corruption;
    }

    public String kind() {
        return kind;
    }

    /** Whether it changes anything at all. */
    public boolean isChange() {
        return !Arrays.equals(before, after);
    }

    /** Puts the file into its damaged state, durably. */
    public void apply() throws IOException {
        write(file, after);
    }

    /**
     * Changes the damaged bytes only, durably, as a disk does under a broker that runs; what was appended meanwhile stays.
     *
     * @throws IllegalStateException if the damage has another length, or a file that is gone
     */
    public void applyInPlace() throws IOException {
        byte[] damaged = after;
        if (damaged == null || damaged.length != before.length) {
            throw new IllegalStateException(this + " cannot be done in place");
        }
        int from = from(damaged);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(damaged, from, to(damaged) - from);
            long position = from;
            while (bytes.hasRemaining()) {
                position += channel.write(bytes, position);
            }
            channel.force(false);
        }
    }

    private static void write(Path file, byte @Nullable [] content) throws IOException {
        if (content == null) {
            Files.deleteIfExists(file);
            return;
        }
        Files.write(file, content);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /** Returns whether it deleted a file whose name is never reused. */
    public boolean isLossOfNumberedFile() {
        return after == null && isOfIndex();
    }

    private boolean isOfIndex() {
        return kind.startsWith("index ");
    }

    /** Returns whether the damage is visible on disk, right after it was applied. */
    public boolean isDone() throws IOException {
        return after == null ? !Files.exists(file) : remains();
    }

    /** Whether the damage is still on the disk. It is not if the file's whole directory was given up. */
    public boolean remains() throws IOException {
        byte[] damaged = after;
        if (!Files.isDirectory(directory())) {
            return false;
        }
        Path now = currentFile();
        if (damaged == null) {
            return !Files.exists(now) && !isPurged();
        }
        if (!Files.exists(now)) {
            return false;
        }
        byte[] content = Files.readAllBytes(now);
        if (REPLACED_AS_A_WHOLE.contains(StorageUnit.nameOf(file))) {
            return Arrays.equals(content, damaged);
        }
        int from = from(damaged);
        return from == damaged.length
                ? content.length == damaged.length
                : content.length >= to(damaged)
                        && Arrays.equals(content, from, to(damaged), damaged, from, to(damaged));
    }

    /**
     * Returns whether the damage is still on the disk and means something; a file that changes just now counts as
     * damaged.
     */
    public boolean matters() {
        try {
            return remains() && !isHarmless();
        } catch (IOException changing) {
            return true;
        }
    }

    /** First byte that differs, or the end if it was cut. */
    private int from(byte[] damaged) {
        int mismatch = Arrays.mismatch(before, damaged);
        return mismatch < 0 ? damaged.length : mismatch;
    }

    /** Returns the position after the last damaged byte. */
    private int to(byte[] damaged) {
        if (damaged.length != before.length) {
            return damaged.length;
        }
        int last = damaged.length;
        while (last > 0 && damaged[last - 1] == before[last - 1]) {
            last--;
        }
        return last;
    }

    /** An open file of a Raft log may have been closed, which renames it. */
    private Path currentFile() throws IOException {
        Matcher name = RAFT_LOG.matcher(StorageUnit.nameOf(file));
        if (Files.exists(file) || !name.matches() || name.group(1) == null) {
            return file;
        }
        String closed = "log_" + name.group(1) + "-";
        return siblings().stream()
                .filter(sibling -> StorageUnit.nameOf(sibling).startsWith(closed))
                .findFirst()
                .orElse(file);
    }

    private List<Path> siblings() throws IOException {
        try (Stream<Path> siblings = Files.list(directory())) {
            return siblings.toList();
        }
    }

    private Path directory() {
        Path directory = file.getParent();
        if (directory == null) {
            throw new IllegalStateException(file + " has no parent directory");
        }
        return directory;
    }

    /** Whether it was a file of a Raft log whose entries the log has, or needs no more. */
    private boolean isPurged() throws IOException {
        Matcher name = RAFT_LOG.matcher(StorageUnit.nameOf(file));
        if (!name.matches()) {
            return false;
        }
        long first = firstIndex(name);
        long earliest = siblings().stream()
                .map(sibling -> RAFT_LOG.matcher(StorageUnit.nameOf(sibling)))
                .filter(Matcher::matches)
                .mapToLong(Damage::firstIndex)
                .min()
                .orElse(first);
        return earliest > first;
    }

    private static long firstIndex(Matcher name) {
        return Long.parseLong(name.group(1) != null ? name.group(1) : name.group(2));
    }

    /**
     * Returns whether a correct broker may ignore the damage. That holds for padding after the last entry of a Raft
     * log, for a comment, and for a file that RocksDB writes only for people.
     *
     * <p>Damage to the write-ahead log may stay until its file is reused, so only the state of the replicas counts.
     *
     * <p>It also holds for a missing file whose absence would be noticed if it mattered. RocksDB does not open without
     * a table or a manifest that it needs. If the index loses a log, it also loses its newest mark, and is rebuilt as
     * after any crash. A member whose Raft log ends before its checkpoint does not start without its own marker of the
     * fetched state.
     *
     * <p>An earlier checkpoint of a replica, or an earlier snapshot of the metadata, is as good as the newest while the
     * Raft log continues from it, as after a crash; otherwise the member refuses to start. Another replica's checkpoint
     * is recognized by its name. A later term or vote only makes the member more careful; see {@link #isMoreCareful}.
     */
    public boolean isHarmless() {
        String name = StorageUnit.nameOf(file);
        if (name.startsWith("OPTIONS-")
                || name.equals("IDENTITY")
                || storageUnit.name().equals(StorageUnit.WRITE_AHEAD_LOG)) {
            return true;
        }
        byte[] damaged = after;
        if (damaged == null) {
            return (before.length == 0 && !name.equals("joined"))
                    || name.equals("installed")
                    || name.endsWith(".sst")
                    || (isOfIndex() && (name.endsWith(".log") || name.startsWith("MANIFEST-")));
        }
        if (OUTDATED_IS_SOUND.contains(name) && corruption == Corruption.SWAP) {
            return true;
        }
        if (name.equals("raft-meta") && isMoreCareful(propertiesOf(before), propertiesOf(damaged))) {
            return true;
        }
        if (name.equals("raft-meta") || name.startsWith("meta.properties")) {
            return propertiesOf(damaged)
                    .entrySet()
                    .containsAll(propertiesOf(before).entrySet());
        }
        return RAFT_LOG.matcher(name).matches() && from(damaged) >= endOfEntries() + CHECKSUM_BYTES;
    }

    /**
     * Whether the damaged term and vote only restrict the member: it grants no vote in the skipped terms, or votes for
     * just one candidate in a term in which it had not voted. This happens when a member has rejoined without a vote
     * and the file has its earlier vote.
     */
    private static boolean isMoreCareful(Properties before, Properties damaged) {
        OptionalLong was = termOf(before);
        OptionalLong is = termOf(damaged);
        String votedFor = before.getProperty("votedFor");
        if (was.isEmpty() || is.isEmpty() || votedFor == null || damaged.getProperty("votedFor") == null) {
            return false;
        }
        return is.getAsLong() > was.getAsLong() || (is.getAsLong() == was.getAsLong() && votedFor.isEmpty());
    }

    private static OptionalLong termOf(Properties vote) {
        try {
            return OptionalLong.of(Long.parseLong(vote.getProperty("term", "")));
        } catch (NumberFormatException noNumber) {
            return OptionalLong.empty();
        }
    }

    private int endOfEntries() {
        int end = before.length;
        while (end > 0 && before[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private static Properties propertiesOf(byte[] content) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(new String(content, StandardCharsets.ISO_8859_1)));
        } catch (IllegalArgumentException malformed) {
            properties.setProperty("malformed", String.valueOf(malformed.getMessage()));
        } catch (IOException memoryDoesNotFail) {
            throw new UncheckedIOException(memoryDoesNotFail);
        }
        return properties;
    }

    /** Reverts the damage where it remains, and leaves everything else unchanged. */
    public void revert() throws IOException {
        if (!remains()) {
            return;
        }
        byte[] damaged = after;
        Path now = currentFile();
        if (damaged == null || damaged.length != before.length) {
            write(now, before);
            return;
        }
        byte[] content = Files.readAllBytes(now);
        int from = from(damaged);
        System.arraycopy(before, from, content, from, to(damaged) - from);
        write(now, content);
    }

    @Override
    public String toString() {
        return corruption + " " + description + " of " + kind + ", " + storageUnit + " " + StorageUnit.nameOf(file);
    }
}

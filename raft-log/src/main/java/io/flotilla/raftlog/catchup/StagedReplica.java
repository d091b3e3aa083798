package io.flotilla.raftlog.catchup;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.segment.CorruptLog;
import io.flotilla.raftlog.segment.SegmentVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetched files, staged beside the replica that they will replace. They accumulate in {@code incoming}, which is
 * renamed to {@code fetched} when it is complete; {@link #install} then moves them into place. A crash during the
 * installation is harmless: {@code install} is idempotent and replaces the checkpoint last.
 *
 * <p>Threading: one thread at a time. No fetch begins while another thread holds this object's lock.
 */
public final class StagedReplica {
    private static final Logger log = LoggerFactory.getLogger(StagedReplica.class);

    private static final String INCOMING = "incoming";
    private static final String FETCHED = "fetched";
    private static final String MANIFEST = "manifest";
    private static final String REPAIR = "repair";
    private static final String KEPT = ".kept";
    private static final int COPY_BYTES = 256 << 10;

    private final Path directory;
    private final Path incoming;
    private final Path fetched;
    private final String checkpointName;
    private final VerifiedSegments verified = new VerifiedSegments();

    /**
     * @param directory the replica's directory
     * @param checkpointName the name of the checkpoint file in it
     */
    public StagedReplica(Path directory, String checkpointName) {
        this.directory = directory;
        this.incoming = directory.resolve(INCOMING);
        this.fetched = directory.resolve(FETCHED);
        this.checkpointName = checkpointName;
    }

    /** Returns the base offsets of the segments in a directory, ascending. */
    public static List<Long> segmentsIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(SegmentVerifier::baseOffsetOf)
                    .flatMapToLong(OptionalLong::stream)
                    .sorted()
                    .boxed()
                    .toList();
        }
    }

    Path directory() {
        return directory;
    }

    Path local(long baseOffset) {
        return directory.resolve(SegmentVerifier.nameOf(baseOffset));
    }

    VerifiedSegments verified() {
        return verified;
    }

    /** Returns the path of the link that {@link #keep} creates. */
    Path kept(long baseOffset) {
        return incoming.resolve(SegmentVerifier.nameOf(baseOffset) + KEPT);
    }

    /** Stages a hard link to a local segment, which preserves it if a compaction replaces it before the installation. */
    Path keep(long baseOffset) throws IOException {
        Path link = kept(baseOffset);
        Files.deleteIfExists(link);
        try {
            Files.createLink(link, local(baseOffset));
        } catch (UnsupportedOperationException | FileSystemException noLinks) {
            Files.copy(local(baseOffset), link);
        }
        DurableFiles.syncFile(link);
        return link;
    }

    Path incoming() {
        return incoming;
    }

    /** Returns the path at which a segment, or its part after a known prefix, is staged. */
    Path incoming(long baseOffset, KnownPrefix known) {
        return incoming.resolve(nameOf(baseOffset, known));
    }

    private static String nameOf(long baseOffset, KnownPrefix known) {
        int from = known.endIn(baseOffset);
        return SegmentVerifier.nameOf(baseOffset) + (from > 0 ? ".from-" + from : "");
    }

    /** Starts a fetch, reusing whatever earlier fetches left. */
    synchronized void begin() throws IOException {
        if (Files.notExists(directory)) { // a deleted replica must not be created again
            throw new NoSuchFileException(directory.toString());
        }
        if (Files.exists(fetched)) {
            if (Files.exists(incoming)) {
                DurableFiles.deleteDirectory(incoming);
            }
            Files.move(fetched, incoming, ATOMIC_MOVE);
            Files.deleteIfExists(incoming.resolve(MANIFEST));
            Files.deleteIfExists(incoming.resolve(REPAIR));
            DurableFiles.syncDirectory(incoming);
            DurableFiles.syncDirectory(directory);
        }
        DurableFiles.createDirectory(incoming);
    }

    /** Deletes the staged segments that are no longer wanted. */
    void retainOnly(Set<Path> wanted) throws IOException {
        List<Path> unwanted;
        try (Stream<Path> files = Files.list(incoming)) {
            unwanted = files.filter(file -> !wanted.contains(file)).toList();
        }
        for (Path file : unwanted) {
            Files.delete(file);
        }
    }

    /**
     * Marks the staged files as complete. All of them must be durable.
     *
     * @param repair whether they replace damaged files
     */
    void complete(ReplicaManifest manifest, boolean repair) throws IOException {
        if (repair) {
            DurableFiles.replace(incoming.resolve(REPAIR), ByteBuffer.allocate(0));
        }
        DurableFiles.replace(incoming.resolve(MANIFEST), manifest.encode());
        Files.move(incoming, fetched, ATOMIC_MOVE);
        DurableFiles.syncDirectory(directory);
    }

    /**
     * Returns the manifest of the complete fetch that waits for {@link #install}, or empty if there is none.
     *
     * @throws IOException if it is corrupt
     */
    public Optional<ReplicaManifest> complete() throws IOException {
        Path file = fetched.resolve(MANIFEST);
        return Files.exists(file)
                ? Optional.of(ReplicaManifest.decode(ByteBuffer.wrap(Files.readAllBytes(file))))
                : Optional.empty();
    }

    /**
     * Returns whether the complete fetch replaces damaged files, in which case it is installed even if it is not newer.
     */
    public boolean isRepair() {
        return Files.exists(fetched.resolve(REPAIR));
    }

    /** Returns when the repair was fetched, which is the same for every attempt to install it. */
    public Instant repairTime() throws IOException {
        return Files.getLastModifiedTime(fetched.resolve(REPAIR)).toInstant();
    }

    /** Returns the position of the last installed checkpoint, or {@link LogPosition#NONE}. */
    public LogPosition installed() throws IOException {
        return InstalledMarker.read(directory);
    }

    /**
     * Moves the complete fetch into the replica's directory. The replica's files must not be open.
     *
     * @param marked whether the Raft log may end before the fetched checkpoint; see {@link #installed}
     * @param quarantine the directory for replaced files; empty to delete them
     * @throws IOException if the disk fails, or if local files that were to be kept are missing
     */
    public LogPosition install(boolean marked, Optional<Path> quarantine) throws IOException {
        ReplicaManifest manifest =
                complete().orElseThrow(() -> new IOException("no complete replica was fetched for " + directory));
        if (quarantine.isPresent()) {
            DurableFiles.createDirectory(quarantine.get());
            quarantineCheckpoint(quarantine.get());
        }
        for (SegmentSummary segment : manifest.segments()) {
            if (manifest.known().endIn(segment.baseOffset()) > 0) {
                extend(segment, manifest.known());
            } else {
                moveIn(segment, quarantine);
            }
        }
        Set<Long> wanted =
                manifest.segments().stream().map(SegmentSummary::baseOffset).collect(Collectors.toSet());
        for (long base : segmentsIn(directory)) {
            if (!wanted.contains(base)) {
                drop(directory.resolve(SegmentVerifier.nameOf(base)), quarantine);
            }
        }
        DurableFiles.syncDirectory(directory);
        if (marked) {
            InstalledMarker.write(directory, manifest.position());
        } else {
            InstalledMarker.delete(directory);
        }
        DurableFiles.replace(directory.resolve(checkpointName), manifest.checkpoint());
        DurableFiles.deleteDirectory(fetched);
        log.info(
                "installed a fetched replica directory={} index={} segments={}",
                directory,
                manifest.position().index(),
                manifest.segments().size());
        return manifest.position();
    }

    /** Copies instead of moving, because the replica must have a checkpoint at all times. */
    private void quarantineCheckpoint(Path quarantine) throws IOException {
        Path own = directory.resolve(checkpointName);
        if (Files.exists(own)) {
            DurableFiles.replace(quarantine.resolve(checkpointName), ByteBuffer.wrap(Files.readAllBytes(own)));
        }
    }

    private void moveIn(SegmentSummary segment, Optional<Path> quarantine) throws IOException {
        String name = SegmentVerifier.nameOf(segment.baseOffset());
        Path staged = fetched.resolve(name);
        Path target = directory.resolve(name);
        Path kept = fetched.resolve(name + KEPT);
        if (Files.exists(kept)) {
            Files.move(kept, target, ATOMIC_MOVE);
        }
        if (Files.exists(staged)) {
            drop(target, quarantine);
            Files.move(staged, target, ATOMIC_MOVE);
        } else if (!Files.exists(target) || Files.size(target) < segment.bytes()) {
            throw new CorruptLog("segment " + target + " was to be kept with " + segment.bytes() + " bytes, but "
                    + (Files.exists(target) ? "it has " + Files.size(target) : "it is gone"));
        } else { // the replica may have written it a moment ago
            DurableFiles.syncFile(target);
        }
    }

    /** Writes the staged part of a segment after its known prefix. Repeating that is harmless. */
    private void extend(SegmentSummary segment, KnownPrefix known) throws IOException {
        Path target = directory.resolve(SegmentVerifier.nameOf(segment.baseOffset()));
        try (DiskFile from = DiskFile.open(fetched.resolve(nameOf(segment.baseOffset(), known)), READ);
                DiskFile to = DiskFile.open(target, WRITE)) {
            if (to.size() < known.bytes()) {
                throw new CorruptLog("segment " + target + " has " + to.size() + " bytes instead of " + known.bytes());
            }
            ByteBuffer buffer = ByteBuffer.allocate(COPY_BYTES);
            for (long at = known.bytes(); at < segment.bytes(); at += buffer.limit()) {
                from.read(buffer.clear().limit((int) Math.min(COPY_BYTES, segment.bytes() - at)), at - known.bytes());
                to.write(buffer.flip(), at);
            }
            to.truncate(segment.bytes());
            to.force();
        }
    }

    private static void drop(Path file, Optional<Path> quarantine) throws IOException {
        if (quarantine.isEmpty()) {
            Files.deleteIfExists(file);
        } else if (Files.exists(file)) {
            Files.move(file, quarantine.get().resolve(String.valueOf(file.getFileName())), ATOMIC_MOVE);
            DurableFiles.syncDirectory(quarantine.get());
        }
    }

    /** Deletes staged files that are older than the replica's current state. */
    public void discard() throws IOException {
        List<Path> stale = new ArrayList<>(List.of(incoming, fetched));
        stale.removeIf(Files::notExists);
        for (Path path : stale) {
            DurableFiles.deleteDirectory(path);
        }
    }
}

package io.flotilla.raftlog.partition.state;

import io.flotilla.raftlog.catchup.ReplicaManifest;
import io.flotilla.raftlog.catchup.RetainedLog;
import io.flotilla.raftlog.catchup.StagedReplica;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.segment.CleanedRange;
import io.flotilla.raftlog.segment.LogEnd;
import io.flotilla.raftlog.segment.SegmentVerifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The oldest segments of a lagging replica, which the other replicas have deleted or compacted since. */
public final class ObsoleteSegments {
    private final Path directory;
    private final Checkpoint own;

    private ObsoleteSegments(Path directory, Checkpoint own) {
        this.directory = directory;
        this.own = own;
    }

    public static ObsoleteSegments in(Path directory, PartitionId partition) throws IOException {
        return new ObsoleteSegments(directory, CheckpointFile.read(directory, partition));
    }

    /** Returns what to keep for a fetch that does not fit. Segments with live records go only if the fetch then fits. */
    public RetainedLog retainedFor(ReplicaManifest offered, long shortfallBytes) throws IOException {
        Checkpoint theirs = CheckpointFile.decode(offered.checkpoint());
        long first = offered.segments().isEmpty()
                ? theirs.end().activeBase()
                : offered.segments().get(0).baseOffset();
        CleanedRange cleaned = theirs.cleaned();
        boolean includesCompacted = cleaned.number() != own.cleaned().number()
                && bytesBefore(first) < shortfallBytes
                && bytesBefore(cleaned.upTo()) >= shortfallBytes;
        return new RetainedLog(offered.position().index(), includesCompacted ? cleaned.upTo() : first);
    }

    /** Returns the size of the segments that end at or before a segment boundary of the group. */
    public long bytesBefore(long offset) throws IOException {
        long bytes = 0;
        for (Path file : filesBefore(offset)) {
            bytes += Files.size(file);
        }
        return bytes;
    }

    /** Deletes those segments of the closed replica. It then does not open until it has fetched files, even after a crash. */
    public void deleteBefore(long offset) throws IOException {
        for (Path file : filesBefore(offset)) {
            Files.delete(file);
        }
        DurableFiles.syncDirectory(directory);
    }

    private List<Path> filesBefore(long offset) throws IOException {
        LogEnd end = own.end();
        List<Long> bases = StagedReplica.segmentsIn(directory);
        List<Path> files = new ArrayList<>();
        for (int i = 0; i < bases.size() && bases.get(i) < offset; i++) {
            if ((i + 1 < bases.size() ? bases.get(i + 1) : end.endOffset()) <= offset) {
                files.add(directory.resolve(SegmentVerifier.nameOf(bases.get(i))));
            }
        }
        return files;
    }
}

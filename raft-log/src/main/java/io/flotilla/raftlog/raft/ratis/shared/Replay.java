package io.flotilla.raftlog.raft.ratis.shared;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.ratis.files.OwnFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers one member's entries from the shared write-ahead log into its own files after a crash. Each record has the
 * term of the previous entry, so a lost record is detected even if it had replaced another. The loss of the last
 * records is not detected here but by the member's hard state watermark.
 */
final class Replay {
    private static final Logger LOG = LoggerFactory.getLogger(Replay.class);

    private record Found(Records.Header header, SharedFile file, int position) {
        ByteBuffer entry() throws IOException {
            return file.read(position, header.bytes());
        }
    }

    private final SharingMark mark;
    private final OwnFiles own;
    private final NavigableMap<Long, Found> found = new TreeMap<>();
    private long logStart;
    private OwnFiles.@Nullable Location kept;
    private long keptTerm;

    private Replay(SharingMark mark, OwnFiles own) {
        this.mark = mark;
        this.own = own;
    }

    /**
     * Recovers all members that have a {@link SharingMark}, then deletes the shared log. It can be repeated after a
     * crash.
     */
    static void run(Path directory, List<OwnFiles> members) throws IOException {
        Map<Long, Replay> byIncarnation = new HashMap<>();
        for (OwnFiles own : members) {
            SharingMark.in(own.directory())
                    .ifPresent(mark -> byIncarnation.put(mark.incarnation(), new Replay(mark, own)));
        }
        if (!Files.isDirectory(directory)) {
            for (Replay replay : byIncarnation.values()) {
                replay.mark.lose();
            }
            return;
        }
        List<SharedFile> files = new ArrayList<>();
        try {
            openAll(directory, files);
            for (SharedFile file : files) {
                file.scan((header, position) -> {
                    Replay replay = byIncarnation.get(header.incarnation());
                    if (replay != null) {
                        replay.take(new Found(header, file, position));
                    }
                });
            }
            for (Replay replay : byIncarnation.values()) {
                replay.finish();
            }
        } finally {
            for (SharedFile file : files) {
                file.close();
            }
        }
        DurableFiles.deleteDirectory(directory);
        LOG.debug("replayed the shared Raft log files={} members={}", files.size(), byIncarnation.size());
    }

    private static void openAll(Path directory, List<SharedFile> opened) throws IOException {
        try (Stream<Path> paths = Files.list(directory)) {
            for (Path path : paths.sorted().toList()) {
                if (SharedFile.isOne(path)) {
                    opened.add(SharedFile.open(path));
                } else {
                    Files.delete(path); // a spare file, whose space may be needed now
                }
            }
        }
    }

    private void take(Found record) {
        logStart = record.header().logStart();
        found.tailMap(record.header().index(), true).clear();
        found.headMap(logStart, false).clear();
        found.put(record.header().index(), record);
    }

    private void finish() throws IOException {
        if (found.isEmpty()) {
            mark.remove();
            return;
        }
        findKept(found.firstKey());
        List<Found> chain = chain();
        if (!chain.isEmpty()) {
            own.deleteBefore(logStart);
            own.replaceAfter(kept, found.firstKey(), chain.size(), number -> chain.get(number)
                    .entry());
        }
        if (chain.size() == found.size()) {
            mark.remove();
        } else {
            mark.lose();
        }
    }

    /** Finds the last entry of the own files that belongs to the log and is not in the shared one. */
    private void findKept(long firstShared) throws IOException {
        own.scan((entry, location) -> {
            if (entry.getIndex() >= logStart && entry.getIndex() < firstShared) {
                kept = location;
                keptTerm = entry.getTerm();
            }
        });
    }

    /** Returns the records as far as each follows the entry before it. */
    private List<Found> chain() {
        Records.Header first = found.firstEntry().getValue().header();
        long index = kept == null ? first.index() - 1 : kept.index();
        long term = kept == null ? first.previousTerm() : keptTerm;
        List<Found> chain = new ArrayList<>();
        for (Found record : found.values()) {
            if (record.header().index() != ++index || record.header().previousTerm() != term) {
                break;
            }
            chain.add(record);
            term = record.header().term();
        }
        return chain;
    }
}

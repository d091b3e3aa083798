package io.flotilla.raftlog.raft.ratis.history;

import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ratis.files.EntryOwner;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the terms in one member's log, and the process that proposed the entries of each.
 *
 * <p>Threading: thread-safe. If the log changes meanwhile, a result may cover fewer entries than the term has.
 */
final class LogTerms {
    private static final Logger LOG = LoggerFactory.getLogger(LogTerms.class);

    private static final int CACHED_TERMS_MAX = 8;

    /** How many of a term's last entries are searched for a proposal. Raft's own entries name no proposer. */
    private static final int READS_MAX = 8;

    private final Supplier<RaftLog> log;
    private final LongFunction<Optional<LogEntryProto>> sideloaded;

    /** By term. Finding one may read an entry from the disk. */
    private final ConcurrentSkipListMap<Long, Long> proposers = new ConcurrentSkipListMap<>();

    LogTerms(Supplier<RaftLog> log, LongFunction<Optional<LogEntryProto>> sideloaded) {
        this.log = log;
        this.sideloaded = sideloaded;
    }

    long lastIndex() {
        return Math.max(log.get().getNextIndex() - 1, log.get().getSnapshotIndex());
    }

    Optional<LogPosition> at(long index) {
        TermIndex found = index < 0 ? null : log.get().getTermIndex(index);
        return found == null ? Optional.empty() : Optional.of(new LogPosition(found.getTerm(), index));
    }

    /** Returns the first index with at least this term, or the one after the log. */
    long firstIndexOf(long term) {
        long low = Math.max(0, log.get().getStartIndex() - 1); // the log may know the term before its first entry
        long high = lastIndex() + 1;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (at(middle).filter(entry -> entry.term() >= term).isPresent()) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns the process that proposed the log's entries of a term, or {@link TermRange#UNKNOWN}. */
    long proposerOf(long term) {
        Long cached = proposers.get(term);
        if (cached != null) {
            return cached;
        }
        long first = firstIndexOf(term);
        long end = firstIndexOf(term + 1);
        // A term starts with a configuration, so an idle group reads nothing.
        long from = at(first - 1).isPresent() || first == 0 ? first + 1 : first;
        for (long index = end - 1; index >= Math.max(from, end - READS_MAX); index--) {
            LogEntryProto entry = read(index);
            if (entry != null && entry.getTerm() == term && entry.hasStateMachineLogEntry()) {
                long proposer =
                        EntryOwner.proposerOf(entry.getStateMachineLogEntry().getClientId());
                if (proposers.size() >= CACHED_TERMS_MAX) {
                    proposers.pollFirstEntry();
                }
                proposers.put(term, proposer);
                return proposer;
            }
        }
        return TermRange.UNKNOWN;
    }

    /** Never reads a segment, which may be deleted or compacted. */
    private @Nullable LogEntryProto read(long index) {
        try {
            Optional<LogEntryProto> pointer = sideloaded.apply(index);
            return pointer.isPresent() ? pointer.get() : log.get().get(index);
        } catch (IOException unreadable) { // heartbeats must not depend on an old entry
            LOG.debug("the proposer of entry {} is unknown", index, unreadable);
            return null;
        }
    }
}

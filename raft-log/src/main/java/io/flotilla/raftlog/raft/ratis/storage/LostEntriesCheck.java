package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a member from starting if its Raft log lacks entries that it once had: those that its state machine has
 * applied, and those that its watermark records as synced.
 *
 * <p>Ratis treats a shortened log like one whose last write was torn by a crash, and lets the member vote with it. A
 * majority of such logs silently loses acknowledged entries, because the election restriction (Raft dissertation,
 * §3.6.1) relies on them. An entry is applied only after it was synced locally, and {@link PurgeLimit} keeps the
 * checkpoint's entry. A log that has only had torn writes therefore reaches the checkpoint without a gap.
 *
 * <p>A log that a new leader has truncated ends in a newer term. If the process crashes before any entry of that term
 * is written and before the watermark is updated, the member is rejected although nothing was lost. It then rejoins
 * like a damaged member.
 */
final class LostEntriesCheck {
    private static final Logger LOG = LoggerFactory.getLogger(LostEntriesCheck.class);

    private LostEntriesCheck() {}

    /**
     * @param current the directory of the closed log
     * @param log its content, read with the durable position's index wanted
     * @param durable the position up to which the state machine is durable
     * @param independent whether the state machine reached that position without this log, which then need not reach it
     * @return the log with which the member continues: this one, or none if the state machine has overtaken it
     * @throws DamagedMember if the log and the state machine are inconsistent
     */
    static LogContent check(GroupId group, Path current, LogContent log, LogPosition durable, boolean independent)
            throws IOException {
        OptionalLong term = log.termAt(durable.index());
        boolean conflicts = term.isPresent() && term.getAsLong() != durable.term();
        if (independent && !log.files().isEmpty() && (log.last().index() < durable.index() || conflicts)) {
            dropSuperseded(group, current, log, durable);
            return LogContent.NONE;
        }
        if (log.files().isEmpty()) {
            if (!durable.isNone() && !independent) {
                throw refusal(group, "has no entries at all", durable);
            }
            return log;
        }
        long first = log.files().get(0).first();
        if (first > durable.index() + 1) {
            throw refusal(group, "begins at index " + first, durable);
        }
        if (conflicts) {
            throw refusal(group, "holds index " + durable.index() + " with term " + term.getAsLong(), durable);
        }
        if (log.last().index() < durable.index()) {
            throw refusal(group, "ends at index " + log.last().index(), durable);
        }
        return log;
    }

    /**
     * @param end the end of the log, or the state machine's position if that is later
     * @param flushed the last entry that the watermark records as synced
     * @throws DamagedMember if that entry is missing
     */
    static void checkEnd(GroupId group, LogPosition end, LogPosition flushed) throws DamagedMember {
        if (end.term() < flushed.term() || (end.term() == flushed.term() && end.index() < flushed.index())) {
            throw new DamagedMember("the Raft log of group " + group + " ends at index " + end.index() + " of term "
                    + end.term() + ", but it was synced up to index " + flushed.index() + " of term " + flushed.term()
                    + ": this member may have acknowledged what it lost. It stays closed, since it could vote for a"
                    + " history without those entries");
        }
    }

    /**
     * Deletes a log that ends before the installed snapshot or conflicts with it, which a crash kept Ratis from doing.
     * The snapshot has all committed entries up to its position, so any other entry in this log was not committed.
     */
    private static void dropSuperseded(GroupId group, Path current, LogContent log, LogPosition durable)
            throws IOException {
        for (LogFile file : log.files()) {
            Files.delete(file.path());
        }
        DurableFiles.syncDirectory(current);
        LOG.warn(
                "deleted a Raft log that the fetched state supersedes group={} logEnd={} fetched={}",
                group,
                log.last(),
                durable);
    }

    private static DamagedMember refusal(GroupId group, String found, LogPosition durable) {
        return new DamagedMember(
                "the Raft log of group " + group + " " + found + ", but its state is durable up to index "
                        + durable.index() + " of term " + durable.term()
                        + ": entries were lost or the directories do not belong together. This member stays closed,"
                        + " since it could vote for a history without acknowledged entries");
    }
}

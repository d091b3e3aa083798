package io.flotilla.raftlog.raft.ratis.replication;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.TimeDuration;

/** Reads the batch of entries for one AppendEntries request from the leader's log (Raft dissertation, §10.2.2). */
final class AppendEntriesReader {
    /** Never elapses, because an entry has no data outside the log. */
    private static final TimeDuration NO_WAIT = TimeDuration.valueOf(1, TimeUnit.SECONDS);

    private AppendEntriesReader() {}

    /**
     * Reads consecutive entries, from disk if they are not in memory.
     *
     * @param bytesMax the limit for all entries together; the first is returned even if it is larger
     * @return empty if {@code first} is the end of the log
     * @throws IOException if an entry cannot be read or has just been purged
     */
    static List<LogEntryProto> read(RaftLog log, long first, int countMax, long bytesMax) throws IOException {
        long end = Math.min(log.getNextIndex(), first + countMax);
        List<LogEntryProto> entries = new ArrayList<>();
        long bytes = 0;
        for (long index = first; index < end; index++) {
            RaftLog.EntryWithData entry = log.getEntryWithData(index);
            bytes += entry.getSerializedSize();
            if (!entries.isEmpty() && bytes > bytesMax) {
                break;
            }
            try {
                entries.add(entry.getEntry(NO_WAIT));
            } catch (TimeoutException late) {
                throw new IOException("entry " + index + " is not there yet", late);
            }
        }
        return entries;
    }
}

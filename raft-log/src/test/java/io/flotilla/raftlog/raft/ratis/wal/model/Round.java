package io.flotilla.raftlog.raft.ratis.wal.model;

import java.util.List;

/**
 * The records of one group commit.
 *
 * @param position of its first block in the write-ahead log
 * @param commits for each replica the number of committed entries, or 0 if that is unchanged since it was last logged
 */
record Round(int position, List<WalRecord> records, List<Integer> commits) {
    int end() {
        return position + records.size();
    }

    <T extends WalRecord> List<T> recordsOf(Class<T> type) {
        return records.stream().filter(type::isInstance).map(type::cast).toList();
    }
}

package io.flotilla.raftlog.raft.ratis.wal.model;

/**
 * The sizes and bounds of one exploration, and the layout of its disk.
 *
 * @param files the files of the write-ahead log, of which one is reserved for copies
 * @param fileBlocks the records in a file, and the most in a round
 * @param requests the appends, truncations and votes of all replicas together
 * @param deletesSegments whether retention deletes all records as soon as a checkpoint covers them
 */
record Scope(
        int replicas, int files, int fileBlocks, int requests, int checkpoints, int crashes, boolean deletesSegments) {
    /** The broker's budget for entries that are not committed. */
    static final int UNCOMMITTED_MAX = 2;

    static final int MANIFEST_COPIES = 2;

    /** The blocks of the disk that one sync makes durable. */
    record File(String name, int first, int blocks) {
        boolean contains(int address) {
            return address >= first && address < first + blocks;
        }
    }

    File manifest(int copy) {
        return new File("manifest " + copy, copy, 1);
    }

    /** Returns the file that holds a position of the write-ahead log. Positions keep growing when files are reused. */
    File walFile(int position) {
        int number = position / fileBlocks % files;
        return new File("WAL file " + number, MANIFEST_COPIES + number * fileBlocks, fileBlocks);
    }

    int walAddress(int position) {
        return walFile(position).first() + position % fileBlocks;
    }

    File segment(int replica) {
        return new File("segment " + replica, MANIFEST_COPIES + files * fileBlocks + replica * requests, requests);
    }

    int segmentAddress(int replica, int index) {
        return segment(replica).first() + index;
    }

    int diskBlocks() {
        return segment(replicas).first();
    }

    /** Returns where a round begins if the previous one ends at {@code head}. A round lies within one file. */
    int placeRound(int head, int blocks) {
        return head % fileBlocks + blocks <= fileBlocks ? head : (head / fileBlocks + 1) * fileBlocks;
    }
}

package io.flotilla.raftlog.raft.ratis.wal;

/**
 * The sizes of a write-ahead log. They may differ at each start.
 *
 * @param summaryBytesMax the size at which a round takes no more records
 * @param roundBytesMax holds two of the largest entries and two summaries
 */
record Geometry(int files, int fileBytes, int summaryBytesMax, int roundBytesMax) {
    private static final int FILES_MIN = 16;
    private static final int FILE_BYTES_MAX = 32 << 20;
    private static final int SUMMARY_BYTES_MAX = 64 << 10;

    /** The files that only copies may use. */
    private static final int FILES_FOR_COPIES = 2;

    /** An entry counts as at least this many bytes of its file, which bounds the index on the heap. */
    private static final int ENTRY_BYTES_MIN = 512;

    /** @param bytes the size of all files together, raised if necessary to hold 32 of the largest entries */
    static Geometry of(long bytes, int entryBytesMax) {
        int summaryBytes = Math.max(WalFile.BLOCK_BYTES, Math.min(SUMMARY_BYTES_MAX, entryBytesMax / 16));
        int roundBytes = WalFile.padded(2 * (entryBytesMax + summaryBytes));
        int fileBytes = Math.max(roundBytes, WalFile.padded((int) Math.min(FILE_BYTES_MAX, bytes / FILES_MIN)));
        return new Geometry(
                Math.toIntExact(Math.max(FILES_MIN, bytes / fileBytes)), fileBytes, summaryBytes, roundBytes);
    }

    /** Returns how many files may be in use for a write. Proposals leave one to elections and truncations. */
    int filesFor(boolean proposal) {
        return files - FILES_FOR_COPIES - (proposal ? 1 : 0);
    }

    /** Returns how many files are freed together. */
    int filesPerReclaim() {
        return files / 4;
    }

    int entriesPerFileMax() {
        return fileBytes / ENTRY_BYTES_MIN;
    }

    /** Returns the size of all uncommitted entries from which stalled groups may not propose more. */
    long uncommittedBytesMax() {
        return (long) filesFor(true) * fileBytes / 3;
    }
}

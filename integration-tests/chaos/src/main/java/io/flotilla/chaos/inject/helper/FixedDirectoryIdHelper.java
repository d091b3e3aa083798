package io.flotilla.chaos.inject.helper;

import java.util.Locale;

/** Derives a data directory's id from the node id, so that a wiped directory gets its old id. */
public class FixedDirectoryIdHelper extends CountingHelper {
    /** A directory id that follows from the node's. */
    public String of(int nodeId) {
        hit("P20-identity");
        return String.format(Locale.ROOT, "%016x", nodeId);
    }
}

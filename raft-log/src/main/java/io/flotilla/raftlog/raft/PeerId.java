package io.flotilla.raftlog.raft;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a voter as {@code <node id>-<directory id>}. A broker whose disk was wiped gets a new directory id and is
 * thus a new peer, so it cannot vote under an identity whose hard state it has lost.
 */
public record PeerId(String value) {
    public PeerId {
        if (!hasForm(value)) {
            throw new IllegalArgumentException("peer id '" + value + "' is not of the form <node id>-<directory id>");
        }
    }

    /** Validates without a regular expression, which is too slow: every lookup of a replica's leader creates an id. */
    private static boolean hasForm(String value) {
        int dash = value.indexOf('-');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            boolean isLetter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
            if (i != dash && !(c >= '0' && c <= '9') && !(i > dash && isLetter)) {
                return false;
            }
        }
        return dash > 0 && dash < value.length() - 1;
    }

    public static PeerId of(int nodeId, String directoryId) {
        return new PeerId(nodeId + "-" + directoryId);
    }

    public int nodeId() {
        return Integer.parseInt(value, 0, value.indexOf('-'), 10);
    }

    /** Returns whether this is the peer of a directory, without creating a string. */
    public boolean hasDirectoryId(String directoryId) {
        return value.length() - directoryId.length() == value.indexOf('-') + 1 && value.endsWith(directoryId);
    }

    public String directoryId() {
        return value.substring(value.indexOf('-') + 1);
    }

    // Hot: the generated methods are several times slower before the optimizing compiler has run.

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PeerId id && value.equals(id.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value;
    }
}

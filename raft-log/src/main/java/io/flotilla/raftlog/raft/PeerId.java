package io.flotilla.raftlog.raft;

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

    public String directoryId() {
        return value.substring(value.indexOf('-') + 1);
    }

    @Override
    public String toString() {
        return value;
    }
}

package io.flotilla.mirror.compare;

/** An offset at which a mirror topic differs from its source. */
public record Difference(long offset, Kind kind) {
    /** How the two differ. */
    public enum Kind {
        CONTENT("the source has another record at offset %d"),
        MISSING("the source has a record at offset %d, and this cluster has none"),
        SURPLUS("this cluster has a record at offset %d, and the source has none"),
        UNDELETED(
                "the record at offset %d is still the newest of its key here, and the source has neither it nor a later one"),
        SHORTER("the source ends at offset %d, before this cluster's copy");

        private final String format;

        Kind(String format) {
            this.format = format;
        }
    }

    @Override
    public String toString() {
        return kind.format.replace("%d", Long.toString(offset));
    }
}

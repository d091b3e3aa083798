package io.flotilla.metadata.archive;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a restore point in the object store. It has everything that a listing and the sweeper need without reading the point.
 *
 * @param round the number by which users know it
 * @param previousRound the point whose objects it shares, or 0. Points between the two were never committed
 * @param clusterMillis the cluster time at the start of its round, in milliseconds since the epoch
 * @param wallMillis the same by the wall clock
 * @param complete whether every partition was captured in its round; otherwise it is partial
 * @param root whether it may refer to old objects that the previous point does not refer to
 */
public record PointName(
        long round, long previousRound, long clusterMillis, long wallMillis, boolean complete, boolean root) {
    private static final Pattern FORM =
            Pattern.compile("(\\d{12})-(\\d{1,12})-(\\d{1,18})-(\\d{1,18})-(complete|partial)(-root)?");

    /** Returns empty for a text that {@link #toString} cannot have returned. */
    public static Optional<PointName> parse(String text) {
        Matcher name = FORM.matcher(text);
        return name.matches()
                ? Optional.of(new PointName(
                        Long.parseLong(name.group(1)),
                        Long.parseLong(name.group(2)),
                        Long.parseLong(name.group(3)),
                        Long.parseLong(name.group(4)),
                        name.group(5).equals("complete"),
                        name.group(6) != null))
                : Optional.empty();
    }

    @Override
    public String toString() {
        String digits = Long.toString(round);
        return "0".repeat(12 - digits.length()) + digits + "-" + previousRound + "-" + clusterMillis + "-" + wallMillis
                + (complete ? "-complete" : "-partial") + (root ? "-root" : "");
    }
}

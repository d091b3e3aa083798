package io.flotilla.archive.format;

import io.flotilla.metadata.archive.PointName;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keys of one archive's objects. */
public record ArchiveKeys(String archive) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}");
    private static final Pattern PACK = Pattern.compile("[^/]+/packs/(\\d{1,18})-[0-9a-f]{16}");
    private static final Pattern SEGMENT =
            Pattern.compile("[^/]+/segments/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})"
                    + "/(\\d{1,9})/\\d{1,18}-(\\d{1,18})-(\\d{1,9})-(\\d{1,18})-(\\d{1,18})-[0-9a-f]{16}");
    private static final int NONCE_DIGITS = 16;

    /**
     * What the key of a segment or a page says about it.
     *
     * @param version the version of the partition's archive for which it was uploaded
     * @param round the latest round that its uploader knew
     */
    public record SegmentKey(PartitionId partition, long endOffset, int incarnation, long version, long round) {}

    /** Returns the id of a cluster's first archive. A cluster's id may begin with a hyphen, which a command line takes for an option. */
    public static String idOf(String clusterId) {
        return clusterId.startsWith("-") ? "_" + clusterId : clusterId;
    }

    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    /** Returns the id of the archive that has an object. */
    public static String archiveOf(String key) {
        return key.substring(0, key.indexOf('/'));
    }

    /** Returns the random number that ends the key of a segment, a page or a pack. */
    public static long nonceOf(String key) {
        return HexFormat.fromHexDigitsToLong(key, key.length() - NONCE_DIGITS, key.length());
    }

    public String identity() {
        return archive + "/identity";
    }

    public String probe() {
        return archive + "/probe/";
    }

    public String points() {
        return archive + "/points/";
    }

    public String point(PointName name) {
        return points() + name;
    }

    public String packs() {
        return archive + "/packs/";
    }

    public String pack(long round, long nonce) {
        return packs() + round + "-" + HexFormat.of().toHexDigits(nonce);
    }

    /** Returns empty for a key that is not a pack's. */
    public static OptionalLong roundOfPack(String key) {
        Matcher name = PACK.matcher(key);
        return name.matches() ? OptionalLong.of(Long.parseLong(name.group(1))) : OptionalLong.empty();
    }

    public String segments() {
        return archive + "/segments/";
    }

    public String segment(SegmentKey key, long baseOffset, long nonce) {
        return segments() + key.partition().topicId() + "/" + key.partition().partition() + "/" + baseOffset + "-"
                + key.endOffset() + "-" + key.incarnation() + "-" + key.version() + "-" + key.round() + "-"
                + HexFormat.of().toHexDigits(nonce);
    }

    /** Returns empty for a key that is not that of a segment or a page. */
    public static Optional<SegmentKey> parseSegment(String key) {
        Matcher name = SEGMENT.matcher(key);
        return name.matches()
                ? Optional.of(new SegmentKey(
                        new PartitionId(UUID.fromString(name.group(1)), Integer.parseInt(name.group(2))),
                        Long.parseLong(name.group(3)),
                        Integer.parseInt(name.group(4)),
                        Long.parseLong(name.group(5)),
                        Long.parseLong(name.group(6))))
                : Optional.empty();
    }
}

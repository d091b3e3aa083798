package io.flotilla.metadata;

import java.util.Comparator;

/**
 * The owner of some {@link RuntimeSettings}.
 *
 * @param name empty for the cluster, the id of a broker, or the name of a group
 */
public record SettingScope(Kind kind, String name) implements Comparable<SettingScope> {
    /** All brokers. */
    public static final SettingScope CLUSTER = new SettingScope(Kind.CLUSTER, "");

    private static final Comparator<SettingScope> ORDER =
            Comparator.comparing(SettingScope::kind).thenComparing(SettingScope::name);

    /** The kinds of owners. */
    public enum Kind {
        CLUSTER,
        BROKER,
        GROUP
    }

    public static SettingScope broker(int id) {
        return new SettingScope(Kind.BROKER, Integer.toString(id));
    }

    public static SettingScope group(String name) {
        return new SettingScope(Kind.GROUP, name);
    }

    @Override
    public int compareTo(SettingScope other) {
        return ORDER.compare(this, other);
    }

    /** {@code the cluster}, {@code broker 2} or {@code group 'billing'}. */
    @Override
    public String toString() {
        return switch (kind) {
            case CLUSTER -> "the cluster";
            case BROKER -> "broker " + name;
            case GROUP -> "group '" + name + "'";
        };
    }
}

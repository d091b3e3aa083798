package io.flotilla.chaos.fault.data;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the storage units in a data directory: the replicas of all topics, and the files that a broker has once. */
public final class StorageUnits {
    private static final Pattern REPLICA =
            Pattern.compile("(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})-(\\d+)");

    private StorageUnits() {}

    /** Those of replicas by name, then the others. A replica has the same name on every broker. */
    public static List<StorageUnit> of(Path data) throws IOException {
        List<StorageUnit> units = new ArrayList<>();
        Set<String> groups = new HashSet<>();
        for (Path directory : directories(data.resolve("partitions"))) {
            Matcher name = REPLICA.matcher(StorageUnit.nameOf(directory));
            if (name.matches()) {
                int partition = Integer.parseInt(name.group(2));
                String group = groupOf(UUID.fromString(name.group(1)), partition);
                groups.add(group);
                units.add(new StorageUnit(
                        StorageUnit.nameOf(directory),
                        OptionalInt.of(partition),
                        List.of(directory, data.resolve("raft").resolve(group)),
                        List.of(StorageUnit.nameOf(directory), group)));
            }
        }
        List<Path> identity = List.of(data.resolve("meta.properties"), data.resolve("meta.properties.copy"));
        units.add(ownUnit("identity", identity, List.of("meta.properties")));
        units.add(ownUnit("index", List.of(data.resolve("index")), List.of("the index", "corrupt index")));
        List<Path> metadata = new ArrayList<>(List.of(data.resolve("metadata")));
        for (Path group : directories(data.resolve("raft"))) {
            if (Files.exists(group.resolve("current")) && !groups.contains(StorageUnit.nameOf(group))) {
                metadata.add(group);
            }
        }
        units.add(ownUnit(
                "metadata", metadata, metadata.stream().map(StorageUnit::nameOf).toList()));
        return units;
    }

    /**
     * Returns the write-ahead log of a broker whose partitions have no other Raft log. It is not among {@link #of},
     * because it overlaps with every replica.
     */
    public static Optional<StorageUnit> writeAheadLogOf(Path data) {
        return Optional.of(data.resolve("raft").resolve("wal"))
                .filter(Files::isDirectory)
                .map(directory -> ownUnit(
                        StorageUnit.WRITE_AHEAD_LOG, List.of(directory), List.of("write-ahead log", "raft/wal")));
    }

    private static StorageUnit ownUnit(String name, List<Path> roots, List<String> names) {
        return new StorageUnit(name, OptionalInt.empty(), roots, names);
    }

    private static List<Path> directories(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(parent)) {
            return children.filter(Files::isDirectory).sorted().toList();
        }
    }

    /** The name of the group's directory, made as the broker makes it. */
    private static String groupOf(UUID topicId, int partition) {
        byte[] name = ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES)
                .putLong(topicId.getMostSignificantBits())
                .putLong(topicId.getLeastSignificantBits())
                .putInt(partition)
                .array();
        return UUID.nameUUIDFromBytes(name).toString();
    }
}

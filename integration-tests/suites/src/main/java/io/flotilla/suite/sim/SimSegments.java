package io.flotilla.suite.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the segment files of stopped nodes. Files with the same name must be identical on all nodes. */
final class SimSegments {
    private static final String SUFFIX = ".log";

    private SimSegments() {}

    /**
     * Returns a message for each file that differs between nodes. A file that some nodes have deleted after a trim is
     * not a difference.
     */
    static List<String> differences(List<SimNode> nodes) throws IOException {
        List<String> found = new ArrayList<>();
        SortedMap<String, SimNode> first = new TreeMap<>();
        for (SimNode node : nodes) {
            for (Path file : segmentsOf(node)) {
                String name = file.getFileName().toString();
                SimNode before = first.putIfAbsent(name, node);
                if (before != null) {
                    long mismatch = Files.mismatch(before.segments().resolve(name), file);
                    if (mismatch >= 0) {
                        found.add("segment " + name + " of nodes " + before.number() + " and " + node.number()
                                + " differs at byte " + mismatch);
                    }
                }
            }
        }
        return found;
    }

    private static List<Path> segmentsOf(SimNode node) throws IOException {
        try (Stream<Path> files = Files.list(node.segments())) {
            return files.filter(file -> file.toString().endsWith(SUFFIX))
                    .sorted()
                    .toList();
        }
    }
}

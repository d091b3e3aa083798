package io.flotilla.archive.backup;

import io.flotilla.archive.format.ArchiveObjects;
import io.flotilla.archive.format.ArchiveObjects.Captured;
import io.flotilla.archive.v1.CapturedPartition;
import io.flotilla.archive.v1.PackExtent;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The captures that this broker has uploaded last, which the next round would otherwise download. Threading: confined to one thread. */
final class CaptureCache {
    /** Of the compressed captures. They take about ten times as much memory. */
    static final long BYTES_MAX = 8 << 20;

    private final ArchiveObjects objects;
    private final Map<PackExtent, Captured> captures = new LinkedHashMap<>();
    private long bytes;

    CaptureCache(ArchiveObjects objects) {
        this.objects = objects;
    }

    Captured read(PackExtent extent) throws IOException {
        Captured known = captures.remove(extent);
        if (known == null) {
            return objects.capture(extent);
        }
        bytes -= extent.getLength();
        return known;
    }

    void add(PackExtent extent, Captured captured) {
        if (bytes + extent.getLength() <= BYTES_MAX) {
            captures.put(extent, captured);
            bytes += extent.getLength();
        }
    }

    void keepOnly(List<CapturedPartition> reported) {
        captures.keySet()
                .retainAll(reported.stream()
                        .map(captured -> captured.getPoint().getCapture())
                        .collect(Collectors.toSet()));
        bytes = captures.keySet().stream().mapToLong(PackExtent::getLength).sum();
    }
}

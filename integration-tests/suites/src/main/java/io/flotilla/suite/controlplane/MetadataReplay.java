package io.flotilla.suite.controlplane;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.core.Applied;
import io.flotilla.metadata.core.Transition;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.raftlog.raft.ratis.storage.OfflineLogReader.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Replays a metadata log through the pure state machine, keeping every image and checking invariants along the way. */
final class MetadataReplay {
    private final List<MetadataImage> images = new ArrayList<>();
    private final SortedMap<String, Integer> commands = new TreeMap<>();
    private final Set<Long> terms = new HashSet<>();
    private final Map<UUID, Long> madeAt = new HashMap<>();
    private final List<String> problems = new ArrayList<>();
    private MetadataImage image;

    private MetadataReplay(String clusterId) {
        image = MetadataImage.empty(clusterId);
    }

    /**
     * @param committed all entries from index 0
     * @throws IOException if an entry is not a command
     */
    static MetadataReplay of(String clusterId, List<Entry> committed) throws IOException {
        MetadataReplay metadataReplay = new MetadataReplay(clusterId);
        for (Entry entry : committed) {
            metadataReplay.apply(entry);
        }
        return metadataReplay;
    }

    private void apply(Entry entry) throws IOException {
        long index = entry.position().index();
        terms.add(entry.position().term());
        if (entry.proposal().isPresent()) {
            apply(index, entry.proposal().get());
        }
        images.add(image);
    }

    private void apply(long index, ByteBuffer proposal) throws IOException {
        MetadataImage before = image;
        var command = CommandFormat.decode(proposal.duplicate());
        commands.merge(command.getClass().getSimpleName(), 1, Integer::sum);
        Applied applied = Transition.apply(before, command);
        if (applied.image().version() == before.version()) {
            return;
        }
        image = applied.image();
        if (image.version() != before.version() + 1) {
            problems.add("entry " + index + " led from version " + before.version() + " to " + image.version());
        }
        Set<UUID> keptBefore = idsIn(before);
        for (UUID id : idsIn(image)) {
            Long earlier = keptBefore.contains(id) ? null : madeAt.put(id, index);
            if (earlier != null) {
                problems.add("topic id " + Topic.idText(id) + " was given by entry " + earlier
                        + " and, to another topic, by entry " + index);
            }
        }
    }

    private static Set<UUID> idsIn(MetadataImage image) {
        return image.keptTopics().map(Topic::id).collect(Collectors.toSet());
    }

    /** Returns the image after the entry at {@code index}. */
    MetadataImage imageAt(long index) {
        return images.get(Math.toIntExact(index));
    }

    /** Returns the number of commands of each type. */
    SortedMap<String, Integer> commands() {
        return commands;
    }

    /** Counts the terms that have entries. */
    int terms() {
        return terms.size();
    }

    /** Counts the topics that were ever created. */
    int topicsCreated() {
        return madeAt.size();
    }

    /** Reports topic ids that were assigned twice and versions that were skipped. */
    List<String> problems() {
        return List.copyOf(problems);
    }
}

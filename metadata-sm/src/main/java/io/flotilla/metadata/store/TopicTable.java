package io.flotilla.metadata.store;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The distinct topic ids of a message, so that many partitions can refer to a 16-byte id by a small index. */
record TopicTable(List<UUID> ids) {
    static TopicTable of(List<ByteString> bytes) {
        return new TopicTable(bytes.stream().map(ImageFormat::uuidOf).toList());
    }

    /**
     * @throws IllegalArgumentException if there is no such index
     */
    UUID at(int index) {
        if (index < 0 || index >= ids.size()) {
            throw new IllegalArgumentException("topic index " + index + " is outside the table of " + ids.size());
        }
        return ids.get(index);
    }

    /** Builds the table while a message is encoded. */
    static final class Builder {
        private final Map<UUID, Integer> indexes = new HashMap<>();
        private final List<ByteString> table = new ArrayList<>();

        int indexOf(UUID id) {
            return indexes.computeIfAbsent(id, added -> {
                table.add(ImageFormat.bytesOf(added));
                return table.size() - 1;
            });
        }

        List<ByteString> table() {
            return table;
        }
    }
}

package io.flotilla.suite.differential;

import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.thirdparty.kafka.common.Uuid;
import io.flotilla.thirdparty.kafka.common.protocol.types.BoundField;
import io.flotilla.thirdparty.kafka.common.protocol.types.Struct;
import io.flotilla.thirdparty.kafka.common.protocol.types.TaggedFields;
import io.flotilla.thirdparty.kafka.common.record.internal.MemoryRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Flattens a response into paths and values, such as {@code topics[orders].partitions[0].error_code = 6}. List elements
 * are identified by name, and the order of a list is a separate entry. For values that each cluster chooses for itself,
 * such as ids, ports and epochs, only their presence is compared.
 */
final class ResponseFields {
    /** A list element is identified by the first of these fields that it has. */
    private static final List<String> NAMES = List.of(
            "name",
            "topic",
            "api_key",
            "partition_index",
            "partition",
            "index",
            "node_id",
            "broker_id",
            "resource_name",
            "group_id",
            "key",
            "group_instance_id");

    private static final Set<String> CHOSEN = Set.of(
            "host",
            "port",
            "cluster_id",
            "topic_id",
            "producer_id",
            "member_id",
            "leader",
            "leader_epoch",
            "error_message",
            "batch_index_error_message",
            "finalized_features_epoch",
            "documentation");

    private final Map<String, String> lines = new LinkedHashMap<>();

    private ResponseFields() {}

    static Map<String, String> of(Struct response) {
        ResponseFields responseFields = new ResponseFields();
        responseFields.addStruct("", response);
        return responseFields.lines;
    }

    private void addStruct(String path, Struct struct) {
        for (BoundField field : struct.schema().fields()) {
            Object value = struct.get(field);
            if (field.def.type instanceof TaggedFields tags) {
                ((NavigableMap<?, ?>) value)
                        .forEach((tag, tagged) -> add(
                                path,
                                Objects.requireNonNull(tags.fields().get(tag), "a tag that Kafka does not know").name,
                                tagged));
            } else {
                add(path, field.def.name, value);
            }
        }
    }

    private void add(String parent, String name, @Nullable Object value) {
        String path = parent.isEmpty() ? name : parent + "." + name;
        if (value instanceof Struct struct) {
            addStruct(path, struct);
        } else if (value instanceof Object[] elements && Arrays.stream(elements).anyMatch(Struct.class::isInstance)) {
            addList(path, elements);
        } else {
            lines.put(path, CHOSEN.contains(name) ? (isThere(value) ? "(there)" : "(none)") : text(value));
        }
    }

    private void addList(String path, Object[] elements) {
        List<String> order = new ArrayList<>();
        for (Object element : elements) {
            Struct struct = (Struct) element;
            String known = nameOf(struct, order.size());
            String unique = order.contains(known) ? known + "#" + order.size() : known;
            order.add(unique);
            String place = path + "[" + unique + "]";
            lines.put(place, "(there)");
            addStruct(place, struct);
        }
        if (order.size() > 1) {
            lines.put(path + ".order", String.join(",", order));
        }
    }

    private static String nameOf(Struct struct, int position) {
        return NAMES.stream()
                .filter(struct::hasField)
                .map(struct::get)
                .filter(name -> name != null && !name.equals(""))
                .map(String::valueOf)
                .findFirst()
                .orElse("at " + position);
    }

    private static boolean isThere(@Nullable Object value) {
        return value != null
                && !value.equals("")
                && !value.equals(Uuid.ZERO_UUID)
                && !(value instanceof Number number && number.longValue() < 0);
    }

    private static String text(@Nullable Object value) {
        if (value instanceof MemoryRecords records) {
            return batches(records.buffer());
        }
        if (value instanceof ByteBuffer bytes) {
            byte[] copy = new byte[bytes.remaining()];
            bytes.duplicate().get(copy);
            return "0x" + HexFormat.of().formatHex(copy);
        }
        return value instanceof Object[] elements
                ? Arrays.stream(elements).map(String::valueOf).collect(Collectors.joining(",", "[", "]"))
                : String.valueOf(value);
    }

    /**
     * Describes each batch by offset, size and CRC. The CRC covers everything that the producer sent, but not the
     * offset.
     */
    private static String batches(ByteBuffer records) {
        List<String> batches = new ArrayList<>();
        int position = records.position();
        while (position < records.limit()) {
            try {
                RecordBatch batch = RecordBatch.at(records, position);
                batch.checkCrc();
                batches.add("offset " + batch.baseOffset() + ": " + batch.sizeInBytes() + " bytes, CRC "
                        + Integer.toHexString(batch.crc()));
                position += batch.sizeInBytes();
            } catch (Refused incomplete) {
                batches.add("a part of a batch");
                position = records.limit();
            }
        }
        return batches.toString();
    }
}

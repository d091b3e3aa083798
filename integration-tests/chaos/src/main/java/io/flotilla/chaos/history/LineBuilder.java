package io.flotilla.chaos.history;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.Writer;
import java.util.Map;

/** Writes the fields of one event as a JSON object with one-letter keys. */
final class LineBuilder {
    private final Writer out;
    private final JsonWriter json;

    LineBuilder(Writer out) {
        this.out = out;
        this.json = new JsonWriter(out);
    }

    /** Begins the line with its kind and its time. */
    LineBuilder begin(String kind, long nanos) throws IOException {
        json.beginObject();
        return text('e', kind).number('t', nanos);
    }

    void end() throws IOException {
        json.endObject();
        out.write('\n');
    }

    LineBuilder number(char key, long value) throws IOException {
        key(key).value(value);
        return this;
    }

    LineBuilder number(char key, double value) throws IOException {
        if (!Double.isFinite(value)) {
            return text(key, Double.toString(value)); // JSON has no such numbers
        }
        key(key).value(value);
        return this;
    }

    LineBuilder flag(char key, boolean value) throws IOException {
        return number(key, value ? 1 : 0);
    }

    LineBuilder text(char key, String value) throws IOException {
        key(key).value(value);
        return this;
    }

    LineBuilder partition(char key, PartitionName partition) throws IOException {
        return text(key, partition.toString());
    }

    LineBuilder partitions(char key, Iterable<PartitionName> partitions) throws IOException {
        key(key).beginArray();
        for (PartitionName partition : partitions) {
            json.value(partition.toString());
        }
        json.endArray();
        return this;
    }

    LineBuilder numbers(char key, Iterable<Integer> numbers) throws IOException {
        key(key).beginArray();
        for (int number : numbers) {
            json.value(number);
        }
        json.endArray();
        return this;
    }

    LineBuilder map(char key, Map<String, String> map) throws IOException {
        key(key).beginObject();
        for (var entry : map.entrySet()) {
            json.name(entry.getKey()).value(entry.getValue());
        }
        json.endObject();
        return this;
    }

    /** Writes each record as offset, producer, sequence and, if it differs from that of the record before, timestamp. */
    LineBuilder records(char key, Records records) throws IOException {
        key(key).beginArray();
        for (int i = 0; i < records.size(); i++) {
            json.beginArray().value(records.offset(i)).value(records.producer(i));
            json.value(records.sequence(i));
            if (i == 0 || records.timestamp(i) != records.timestamp(i - 1)) {
                json.value(records.timestamp(i));
            }
            json.endArray();
        }
        json.endArray();
        return this;
    }

    private JsonWriter key(char key) throws IOException {
        return json.name(String.valueOf(key));
    }
}

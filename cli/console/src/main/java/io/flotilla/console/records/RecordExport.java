package io.flotilla.console.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import io.flotilla.cli.output.Json;
import io.flotilla.cli.output.RecordView;
import io.flotilla.client.Consumer;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.console.http.HttpError;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reads given records of one topic again, as the lines of {@code consume -o jsonl}. One that has been deleted meanwhile is left out.
 *
 * <p>Threading: confined to one thread.
 */
final class RecordExport {
    static final int RECORDS_MAX = 100;

    private static final int BYTES_MAX = 16 << 20;
    private static final Duration POLL_WAIT = Duration.ofMillis(100);

    /** @param offset the record's first, which matters for a value that is split into parts */
    record Place(TopicPartition partition, long offset) {}

    private final Consumer consumer;
    private final List<Place> wanted;
    private final Map<Place, byte[]> lines = new HashMap<>();
    private long bytes;

    private RecordExport(Consumer consumer, List<Place> wanted) {
        this.consumer = consumer;
        this.wanted = wanted;
    }

    /** Returns the lines in the order of {@code wanted}. */
    static byte[] of(Consumer consumer, List<Place> wanted) {
        if (wanted.size() > RECORDS_MAX) {
            throw HttpError.badRequest(
                    "a download has " + wanted.size() + " records; ask for " + RECORDS_MAX + " at a time");
        }
        RecordExport export = new RecordExport(consumer, wanted);
        wanted.stream()
                .sorted(Comparator.comparing(Place::partition).thenComparingLong(Place::offset))
                .forEach(export::read);
        return Bytes.concat(
                wanted.stream().map(export.lines::get).filter(Objects::nonNull).toArray(byte[][]::new));
    }

    /** One poll usually brings the following records too. */
    private void read(Place place) {
        if (lines.containsKey(place)) {
            return;
        }
        SearchBudget budget = new SearchBudget(System::nanoTime);
        consumer.assign(List.of(place.partition()), Position.offset(place.offset()));
        // An assignment that stays keeps its position.
        consumer.seek(place.partition(), Position.offset(place.offset()));
        do {
            if (budget.isLongOverdue()) {
                throw HttpError.notFound("no record of " + place.partition() + " arrived from offset " + place.offset()
                        + " on; check its leader");
            }
            consumer.poll(POLL_WAIT).forEach(this::keep);
        } while (!lines.containsKey(place) && consumer.position(place.partition()) <= place.offset());
    }

    private void keep(ConsumerRecord record) {
        Place place = new Place(record.partition(), record.startOffset());
        if (!wanted.contains(place) || lines.containsKey(place)) {
            return;
        }
        byte[] line = lineOf(record);
        lines.put(place, line);
        bytes += line.length;
        if (bytes > BYTES_MAX) {
            throw HttpError.badRequest(
                    "the records have more than " + (BYTES_MAX >> 20) + " MiB; use `flotilla consume -o jsonl`");
        }
    }

    static byte[] lineOf(ConsumerRecord record) {
        return (Json.compact(RecordView.fieldsOf(record)) + "\n").getBytes(UTF_8);
    }
}

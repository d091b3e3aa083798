package io.flotilla.console.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.output.RecordView;
import io.flotilla.client.Consumer;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.ConsumerSettings;
import io.flotilla.client.OutOfRangePolicy;
import io.flotilla.client.Position;
import io.flotilla.client.TopicDescription;
import io.flotilla.client.TopicPartition;
import io.flotilla.console.decode.Decoded;
import io.flotilla.console.decode.Decoders;
import io.flotilla.console.decode.Format;
import io.flotilla.console.http.HttpError;
import io.flotilla.console.http.Request;
import io.flotilla.console.http.Route;
import io.flotilla.console.login.Viewer;
import io.flotilla.protocol.record.KeyHash;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Searches, shows and downloads records, with the viewer's client.
 *
 * <p>Threading: safe for all threads.
 */
public final class RecordApi {
    static final int READS_MAX = 4;

    private static final int HEADERS_SHOWN_MAX = 1_000;
    private static final Duration POLL_WAIT = Duration.ofMillis(100);

    private static final ConsumerSettings READING = ConsumerSettings.DEFAULT
            .withPrefetchBytes(1 << 20)
            .withChunkBytes(256 << 10)
            .withLargeValueBytesMax(32 << 20);

    private final Decoders decoders;
    private final Semaphore reads = new Semaphore(READS_MAX);

    /**
     * @param scope present in the first response of a search
     * @param unread the parameter with which the search continues; empty when it is complete
     */
    private record SearchPage(
            List<RecordRow> records,
            Optional<SearchScope> scope,
            List<UnreadRange> unread,
            long unreadOffsets,
            double readBytes,
            Optional<String> problem) {}

    private record Header(String key, Optional<Decoded> value) {}

    private record RecordDetails(
            int partition,
            long offset,
            long startOffset,
            long timestamp,
            Optional<Decoded> key,
            Optional<Decoded> value,
            List<Header> headers,
            int headerCount) {}

    /** What a download has. */
    private enum Part {
        VALUE,
        JSONL
    }

    public RecordApi(Decoders decoders) {
        this.decoders = decoders;
    }

    public Object search(Viewer viewer, Request request) {
        return read(
                viewer, request, "search topic " + request.text("topic"), () -> searchWithin(viewer.client(), request));
    }

    private SearchPage searchWithin(ClusterClient client, Request request) {
        TopicDescription topic = client.admin().describeTopic(request.text("topic"));
        List<UnreadRange> cursor =
                request.objects("unread").stream().map(UnreadRange::of).toList();
        Optional<SearchScope> scope =
                cursor.isEmpty() ? Optional.of(SearchScope.of(client.admin(), topic, request)) : Optional.empty();
        RecordFilter.Kind kind = request.choice("kind", RecordFilter.Kind.TEXT);
        Optional<String> text = request.optional("match");
        Format format = request.choice("format", Format.AUTO);
        SearchBudget budget = new SearchBudget(System::nanoTime);
        RecordSearch.Query query = new RecordSearch.Query(
                topic.name(),
                request.choice("start", SearchScope.Start.NEWEST) == SearchScope.Start.NEWEST,
                text.map(given -> RecordFilter.of(kind, given, decoders, budget))
                        .orElse(record -> true),
                // Producers hash differently, so the other partitions are searched too.
                text.filter(key -> kind == RecordFilter.Kind.KEY).stream()
                        .mapToInt(key -> KeyHash.partitionOf(key.getBytes(UTF_8), topic.partitionCount()))
                        .findAny(),
                record -> RecordRow.of(record, decoders, format));
        try (Consumer consumer = client.consumer(READING.withOutOfRange(OutOfRangePolicy.EARLIEST))) {
            RecordSearch.Result result = new RecordSearch(consumer, query, budget)
                    .run(scope.map(SearchScope::ranges).orElse(cursor));
            return new SearchPage(
                    result.hits(),
                    scope,
                    result.unread(),
                    result.unread().stream().mapToLong(UnreadRange::size).sum(),
                    (double) budget.bytes(),
                    result.problem());
        }
    }

    /** Shows the record at an offset, or with the parameter {@code key} the newest one of that key in a compacted topic. */
    public Object show(Viewer viewer, Request request) {
        Format format = request.choice("format", Format.AUTO);
        Optional<String> key = request.optional("key");
        String what =
                key.isPresent() ? "get a key of topic " + request.text("topic") : "show record " + nameOf(request);
        return read(
                viewer,
                request,
                what,
                () -> details(
                        key.isPresent() ? newestOf(viewer, request.text("topic"), key.get()) : fetch(viewer, request),
                        format));
    }

    private RecordDetails details(ConsumerRecord record, Format format) {
        return new RecordDetails(
                record.partition().partition(),
                record.offset(),
                record.startOffset(),
                record.timestampMillis(),
                Optional.ofNullable(record.key()).map(key -> decoders.keys().whole(key, Format.AUTO)),
                Optional.ofNullable(record.value())
                        .map(value ->
                                decoders.valuesOf(record.partition().topic()).whole(value, format)),
                record.headers().stream()
                        .limit(HEADERS_SHOWN_MAX)
                        .map(header -> new Header(
                                header.key(),
                                Optional.ofNullable(header.value())
                                        .map(value -> decoders.headers().whole(value, Format.AUTO))))
                        .toList(),
                record.headers().size());
    }

    public Object download(Viewer viewer, Request request) {
        Part part = request.choice("part", Part.VALUE);
        return read(viewer, request, "download record " + nameOf(request), () -> {
            ConsumerRecord record = fetch(viewer, request);
            return new Route.Download(
                    part == Part.JSONL
                            ? RecordExport.lineOf(record)
                            : Objects.requireNonNullElse(record.value(), new byte[0]));
        });
    }

    /** Downloads the records that a search has found. */
    public Object export(Viewer viewer, Request request) {
        String topic = request.text("topic");
        List<RecordExport.Place> places = request.objects("records").stream()
                .map(record -> new RecordExport.Place(
                        new TopicPartition(topic, record.integer("partition")),
                        record.number("offset", Long.MAX_VALUE)))
                .toList();
        return read(viewer, request, "download " + places.size() + " records of topic " + topic, () -> {
            try (Consumer consumer = viewer.client().consumer(READING.withOutOfRange(OutOfRangePolicy.EARLIEST))) {
                return new Route.Download(RecordExport.of(consumer, places));
            }
        });
    }

    private static String nameOf(Request request) {
        return RecordView.nameOf(
                request.text("topic"), request.integer("partition"), request.number("offset", Long.MAX_VALUE));
    }

    private static ConsumerRecord newestOf(Viewer viewer, String topic, String key) {
        return viewer.client()
                .admin()
                .get(topic, key.getBytes(UTF_8))
                .orElseThrow(
                        () -> HttpError.notFound(
                                "the key has no value in its partition; if its producer chooses partitions in another way, search for the key"));
    }

    /** Returns the record that begins at the offset, or the next one if that offset has none. */
    private static ConsumerRecord fetch(Viewer viewer, Request request) {
        TopicPartition partition = new TopicPartition(request.text("topic"), request.integer("partition"));
        long offset = request.number("offset", Long.MAX_VALUE);
        SearchBudget budget = new SearchBudget(System::nanoTime);
        Optional<ConsumerRecord> first = Optional.empty();
        try (Consumer consumer = viewer.client().consumer(READING)) {
            consumer.assign(List.of(partition), Position.offset(offset));
            // The position stays at a value that is split into parts until that is complete.
            while (!budget.isLongOverdue() && (first.isEmpty() || consumer.position(partition) <= offset)) {
                first = Stream.concat(first.stream(), consumer.poll(POLL_WAIT).stream())
                        .min(Comparator.comparingLong(ConsumerRecord::startOffset));
                if (first.filter(record -> record.startOffset() == offset).isPresent()) {
                    break;
                }
            }
        }
        return first.orElseThrow(() -> HttpError.notFound("no committed record of " + partition
                + " arrived from offset " + offset + " on; check the partition's offsets and its leader"));
    }

    private Object read(Viewer viewer, Request request, String what, Supplier<Object> read) {
        if (!reads.tryAcquire()) {
            throw HttpError.tooManyRequests(
                    "the console already runs " + READS_MAX + " searches; try again in a moment");
        }
        try {
            return viewer.audit().read(request, what, read);
        } finally {
            reads.release();
        }
    }
}

package io.flotilla.console.records;

import io.flotilla.cli.argument.StartPositionConverter;
import io.flotilla.client.Admin;
import io.flotilla.client.PartitionDescription;
import io.flotilla.client.Position;
import io.flotilla.client.TopicDescription;
import io.flotilla.client.TopicPartition;
import io.flotilla.console.http.HttpError;
import io.flotilla.console.http.Request;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import picocli.CommandLine.TypeConversionException;

/**
 * The offsets that a new search covers.
 *
 * @param withoutLeader the partitions that cannot be searched now
 */
record SearchScope(List<UnreadRange> ranges, List<Integer> withoutLeader) {
    /** The first step reads about this many records in all. */
    private static final int FIRST_STEP_RECORDS = 2_000;

    /** Where a search begins. */
    enum Start {
        NEWEST,
        OLDEST,
        /** At the offset or the time in the parameter {@code at}, in the syntax of {@code consume --from}. */
        POSITION
    }

    /**
     * The parameter {@code after} limits the search to what was appended since an earlier one, to follow a topic. The
     * search ends before the offset or the time in {@code until}.
     */
    static SearchScope of(Admin admin, TopicDescription topic, Request request) {
        List<PartitionDescription> chosen = topic.partitions();
        if (request.optional("partition").isPresent()) {
            chosen = List.of(chosen.get((int) request.number("partition", chosen.size() - 1L)));
        }
        Map<Boolean, List<TopicPartition>> led = chosen.stream()
                .collect(Collectors.partitioningBy(
                        partition -> partition.leaderBrokerId().isPresent(),
                        Collectors.mapping(PartitionDescription::partition, Collectors.toList())));
        List<TopicPartition> readable = led.getOrDefault(true, List.of());
        Map<TopicPartition, Long> firsts = offsets(admin, readable, Position.beginning());
        Map<TopicPartition, Long> starts = request.choice("start", Start.NEWEST) == Start.POSITION
                ? offsets(admin, readable, position(request.text("at")))
                : firsts;
        Map<TopicPartition, Long> ends = new HashMap<>(offsets(admin, readable, Position.end()));
        request.optional("until")
                .map(text -> offsets(admin, readable, position(text)))
                .ifPresent(limits -> limits.forEach((partition, limit) -> ends.merge(partition, limit, Math::min)));
        Map<Integer, Long> seen = new HashMap<>();
        request.objects("after").stream()
                .map(UnreadRange::of)
                .forEach(range -> seen.put(range.partition(), range.to()));
        int step = Math.max(1, Math.min(RecordSearch.HITS_MAX, FIRST_STEP_RECORDS / chosen.size()));
        return new SearchScope(
                readable.stream()
                        .map(partition -> new UnreadRange(
                                partition.partition(),
                                LongStream.of(
                                                firsts.getOrDefault(partition, 0L),
                                                starts.getOrDefault(partition, 0L),
                                                seen.getOrDefault(partition.partition(), 0L))
                                        .max()
                                        .orElseThrow(),
                                ends.getOrDefault(partition, 0L),
                                step))
                        .toList(),
                led.getOrDefault(false, List.of()).stream()
                        .map(TopicPartition::partition)
                        .toList());
    }

    private static Position position(String text) {
        try {
            return new StartPositionConverter(Clock.systemUTC()).convert(text.strip());
        } catch (TypeConversionException unclear) {
            throw HttpError.badRequest(String.valueOf(unclear.getMessage()));
        }
    }

    private static Map<TopicPartition, Long> offsets(Admin admin, List<TopicPartition> partitions, Position position) {
        return partitions.isEmpty()
                ? Map.of()
                : admin.listOffsets(
                        partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> position)));
    }
}

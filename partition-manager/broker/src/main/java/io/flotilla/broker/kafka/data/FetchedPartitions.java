package io.flotilla.broker.kafka.data;

import io.flotilla.broker.kafka.data.FetchSession.Entry;
import io.flotilla.broker.kafka.data.FetchSession.TopicKey;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.Partition.Listening;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.PartitionData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The partitions of a session that one Fetch request reads. More are added as they change while the request waits.
 *
 * <p>Threading: for one thread at a time.
 */
final class FetchedPartitions implements AutoCloseable {
    private final FetchSession session;
    private final Function<Entry, PartitionFetch> opener;
    private final Map<Entry, PartitionFetch> fetches = new LinkedHashMap<>();
    private final Map<Entry, Errors> refused = new LinkedHashMap<>();
    private final Map<TopicKey, List<PartitionData>> topics = new LinkedHashMap<>();

    /** @param opener throws {@link Refused} if the partition does not exist, or the client may not read it */
    FetchedPartitions(FetchSession session, Function<Entry, PartitionFetch> opener) {
        this.session = session;
        this.opener = opener;
    }

    /** Adds the partitions that have changed. The caller then reads {@link #all}. */
    void addChanged() {
        for (Entry entry : session.takeChanged()) {
            if (!fetches.containsKey(entry) && !refused.containsKey(entry)) {
                add(entry);
            }
        }
    }

    boolean hasChanged() {
        return session.hasChanged();
    }

    private void add(Entry entry) {
        topics.computeIfAbsent(entry.key().topic(), first -> new ArrayList<>());
        try {
            PartitionFetch fetch = opener.apply(entry);
            session.watch(entry, fetch::listen);
            fetches.put(entry, fetch);
        } catch (Refused refusal) {
            refused.put(entry, DataErrors.ofRead(refusal));
        }
    }

    Collection<PartitionFetch> all() {
        return fetches.values();
    }

    /** Returns whether any partition can get records. A closing consumer requests none, and waits for the response. */
    boolean canGetRecords() {
        return session.size() > refused.size();
    }

    /** Registers a callback for the time when {@link #addChanged} or another read has work. */
    Listening listen(Runnable changed) {
        return session.listen(changed);
    }

    /**
     * Returns the results that the consumer does not know yet, which are all of them for a new session.
     *
     * @param finisher completes the result of a partition that was read
     */
    List<FetchableTopicResponse> toResponse(BiConsumer<PartitionFetch, PartitionData> finisher) {
        refused.forEach((entry, error) ->
                addIfNew(entry, PartitionFetch.errorResponse(entry.key().partition(), error), false));
        fetches.forEach((entry, fetch) -> {
            PartitionData data = fetch.toResponse();
            finisher.accept(fetch, data);
            addIfNew(entry, data, fetch.hasMore());
        });
        return topics.entrySet().stream()
                .filter(topic -> !topic.getValue().isEmpty())
                .map(topic -> new FetchableTopicResponse()
                        .setTopic(topic.getKey().name())
                        .setTopicId(topic.getKey().id())
                        .setPartitions(topic.getValue()))
                .toList();
    }

    private void addIfNew(Entry entry, PartitionData data, boolean hasMore) {
        if (session.onRead(entry, data, hasMore)) {
            topics.computeIfAbsent(entry.key().topic(), first -> new ArrayList<>())
                    .add(data);
        }
    }

    /** Releases the records. May be called twice. */
    @Override
    public void close() {
        all().forEach(PartitionFetch::close);
    }
}

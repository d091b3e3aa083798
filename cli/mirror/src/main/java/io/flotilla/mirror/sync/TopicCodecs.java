package io.flotilla.mirror.sync;

import io.flotilla.mirror.source.CodecProbe;
import io.flotilla.mirror.source.SourceCluster;
import io.flotilla.mirror.source.SourceTopic;
import io.flotilla.protocol.record.Compression;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The codecs of the source's topics. A topic is copied without compression until it is seen to have a codec, and is probed less and
 * less often until then.
 *
 * <p>Threading: confined to one thread.
 */
final class TopicCodecs implements AutoCloseable {
    private static final int ROUNDS_BETWEEN_PROBES_MAX = 128;

    private final SourceCluster source;
    private final Map<String, Known> byName = new HashMap<>();
    private @Nullable CodecProbe probe;

    /** @param rounds the number of times that it has been asked for */
    private record Known(String topicId, Compression codec, long rounds) {}

    TopicCodecs(SourceCluster source) {
        this.source = source;
    }

    Compression of(SourceTopic topic) {
        Known known = byName.get(topic.name());
        long rounds = known == null || !known.topicId.equals(topic.id()) ? 1 : known.rounds + 1;
        Compression codec = known == null || rounds == 1 ? Compression.NONE : known.codec;
        if (codec == Compression.NONE && (Long.bitCount(rounds) == 1 || rounds % ROUNDS_BETWEEN_PROBES_MAX == 0)) {
            probe = probe == null ? source.codecProbe() : probe;
            codec = probe.codecOf(topic).orElse(Compression.NONE);
        }
        byName.put(topic.name(), new Known(topic.id(), codec, rounds));
        return codec;
    }

    void retain(Set<String> names) {
        byName.keySet().retainAll(names);
    }

    /** Closes the connections of a round. The next probe opens new ones. */
    @Override
    public void close() {
        if (probe != null) {
            probe.close();
            probe = null;
        }
    }
}

package io.flotilla.broker.wiring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.listener.ClientListener;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.kafka.net.SocketServer;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.feature.Feature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens each Kafka listener once the metadata has its address. Before that, its clients would find no broker.
 *
 * <p>Threading: every method may be called by any thread.
 */
final class ListenerOpener {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerOpener.class);

    private final BrokerConfig config;
    private final SocketServer server;
    private final Handlers handlers;

    @GuardedBy("this")
    private final List<ClientListener> closed;

    /** The listeners for which the log says why they are closed. */
    @GuardedBy("this")
    private final Set<ClientListener> explained = new HashSet<>();

    ListenerOpener(BrokerConfig config, SocketServer server, Handlers handlers) {
        this.config = config;
        this.server = server;
        this.handlers = handlers;
        this.closed = new ArrayList<>(config.listeners().kafkaListeners());
    }

    /** @throws IOException if a port has been taken since the broker started */
    synchronized void open(MetadataImage image) throws IOException {
        for (ClientListener listener : List.copyOf(closed)) {
            boolean first = listener.equals(config.listeners().kafkaListeners().get(0));
            Feature feature = first ? Feature.KAFKA_LISTENER : Feature.NAMED_KAFKA_LISTENERS;
            boolean advertised = image.broker(config.nodeId())
                    .filter(self -> first
                            ? self.kafka().isPresent()
                            : self.kafkaListeners().containsKey(listener.name()))
                    .isPresent();
            if (advertised) {
                server.open(listener, handlers);
                closed.remove(listener);
            } else if (!image.supports(feature) && explained.add(listener)) {
                LOG.warn(
                        "Kafka's clients are refused: the cluster is at feature level {} and serves the listener {} from"
                                + " {} on; run 'flotilla cluster upgrade' once every broker has this release",
                        image.featureLevel(),
                        listener.name(),
                        feature.level());
            }
        }
    }

    /** Like {@link #open}, for a broker that is running already and must not stop. */
    void onImage(MetadataImage image) {
        try {
            open(image);
        } catch (IOException taken) {
            LOG.error("Kafka's clients are refused: {}", taken.getMessage());
        }
    }
}

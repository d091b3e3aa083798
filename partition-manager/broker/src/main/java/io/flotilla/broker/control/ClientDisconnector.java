package io.flotilla.broker.control;

import io.flotilla.broker.peer.heartbeat.MetadataContact;
import io.flotilla.manager.LocalReplicas;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disconnects the Kafka clients of a broker that is cut off. They send requests for metadata, for the coordinator and for the
 * controller over a connection that they already have, and try another broker only when it closes. They may connect again at
 * once, because the other brokers may all be down.
 *
 * <p>Threading: one thread at a time calls {@link #poll}.
 */
public final class ClientDisconnector {
    private static final Logger LOG = LoggerFactory.getLogger(ClientDisconnector.class);

    private final MetadataContact contact;
    private final LocalReplicas replicas;
    private final Duration interval;
    private final Runnable disconnect;
    private long nextNanos = System.nanoTime();

    /** @param interval the least time between two disconnects */
    public ClientDisconnector(MetadataContact contact, LocalReplicas replicas, Duration interval, Runnable disconnect) {
        this.contact = contact;
        this.replicas = replicas;
        this.interval = interval;
        this.disconnect = disconnect;
    }

    public void poll() {
        if (contact.isLost() && System.nanoTime() - nextNanos >= 0 && !leadsOtherBrokers()) {
            nextNanos = System.nanoTime() + interval.toNanos();
            LOG.info("no contact with a metadata leader, disconnecting Kafka clients so that they try other brokers");
            disconnect.run();
        }
    }

    /** If none of its followers takes over, the metadata has no leader, which must not interrupt appends and reads. */
    private boolean leadsOtherBrokers() {
        return replicas.led().keySet().stream()
                .anyMatch(id ->
                        replicas.voters(id).filter(voters -> voters.size() == 1).isEmpty());
    }
}

package io.flotilla.metadata;

import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A broker's latest registration.
 *
 * @param id 0 or more
 * @param directoryId identifies the data directory; a wiped directory gets a new id
 * @param grpc the address for clients
 * @param raft the address for the members of its Raft groups
 * @param rack the failure domain; if empty, placement treats the broker as its own rack
 * @param registeredAtMillis when this id and directory first registered, in milliseconds since the epoch
 * @param replicasMax its replica capacity; 0, for no limit, if it reported none
 * @param levels the feature levels that its release supports
 * @param status whether it accepts leaderships and replicas
 * @param kafka the address of its first Kafka listener; empty if it has none
 * @param kafkaListeners the addresses of its Kafka listeners by name; empty below feature level 5, and if the only one is KAFKA
 */
public record BrokerRegistration(
        int id,
        String directoryId,
        Endpoint grpc,
        Endpoint raft,
        String rack,
        long registeredAtMillis,
        int replicasMax,
        FeatureLevels levels,
        BrokerStatus status,
        Optional<Endpoint> kafka,
        Map<String, Endpoint> kafkaListeners) {
    public BrokerRegistration {
        kafkaListeners = Collections.unmodifiableMap(new TreeMap<>(kafkaListeners));
    }

    /** Creates the registration of a broker without named Kafka listeners. */
    public BrokerRegistration(
            int id,
            String directoryId,
            Endpoint grpc,
            Endpoint raft,
            String rack,
            long registeredAtMillis,
            int replicasMax,
            FeatureLevels levels,
            BrokerStatus status,
            Optional<Endpoint> kafka) {
        this(id, directoryId, grpc, raft, rack, registeredAtMillis, replicasMax, levels, status, kafka, Map.of());
    }

    /** Creates the registration of a broker without a Kafka listener. */
    public BrokerRegistration(
            int id,
            String directoryId,
            Endpoint grpc,
            Endpoint raft,
            String rack,
            long registeredAtMillis,
            int replicasMax,
            FeatureLevels levels,
            BrokerStatus status) {
        this(id, directoryId, grpc, raft, rack, registeredAtMillis, replicasMax, levels, status, Optional.empty());
    }

    /**
     * Returns the broker's current Raft peer id. Replicas assigned to an earlier directory of the same broker id do not
     * belong to it.
     */
    public PeerId peerId() {
        return PeerId.of(id, directoryId);
    }

    public Peer peer() {
        return new Peer(peerId(), raft.host(), raft.port());
    }

    public BrokerRegistration with(BrokerStatus changed) {
        return new BrokerRegistration(
                id,
                directoryId,
                grpc,
                raft,
                rack,
                registeredAtMillis,
                replicasMax,
                levels,
                changed,
                kafka,
                kafkaListeners);
    }
}

package io.flotilla.broker.peer.address;

import io.flotilla.broker.config.SeedList;
import io.flotilla.broker.internal.v1.Contact;
import io.flotilla.broker.internal.v1.IdentifyResponse;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.raft.PeerId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a broker reports in response to Identify about its own addresses and those of its peers.
 *
 * @param clusterId empty while it belongs to no cluster
 * @param grpc its advertised gRPC address
 * @param raft its advertised Raft address
 * @param brokers the gRPC addresses that it uses, by broker id: its own, those that it has located, and its other seeds
 * @param announced the addresses that its callers have announced, by broker id
 */
record BrokerLocation(
        PeerId peer,
        Optional<String> clusterId,
        HostPort grpc,
        HostPort raft,
        Map<Integer, HostPort> brokers,
        Map<Integer, HostPort> announced) {

    /** @param called stands for the advertised address of a broker whose release does not report it */
    static BrokerLocation of(HostPort called, IdentifyResponse response) {
        Map<Integer, HostPort> brokers =
                withSeeds(decode(response.getLocatedList()), SeedList.parse(response.getSeedList()));
        HostPort grpc = brokers.computeIfAbsent(response.getNodeId(), id -> called);
        return new BrokerLocation(
                PeerId.of(response.getNodeId(), response.getDirectoryId()),
                response.hasMembership() ? Optional.of(response.getMembership().getClusterId()) : Optional.empty(),
                grpc,
                new HostPort(response.getRaftHost(), response.getRaftPort()),
                brokers,
                decode(response.getAnnouncedList()));
    }

    /** Adds the configured addresses of the seeds that were not located. */
    static Map<Integer, HostPort> withSeeds(Map<Integer, HostPort> located, SeedList seeds) {
        Map<Integer, HostPort> all = new TreeMap<>(located);
        seeds.seeds().forEach(seed -> all.putIfAbsent(seed.nodeId(), seed.grpc()));
        return all;
    }

    /**
     * Returns whether this broker uses another address for every broker that both sides know. A cluster and a copy of its disks
     * have the same ids, so only this distinguishes them. Brokers that move one at a time agree on those that have not just moved.
     */
    boolean contradicts(Map<Integer, HostPort> others) {
        return !Collections.disjoint(brokers.keySet(), others.keySet())
                && Collections.disjoint(brokers.entrySet(), others.entrySet());
    }

    static Map<Integer, HostPort> decode(List<Contact> contacts) {
        Map<Integer, HostPort> addresses = new TreeMap<>();
        contacts.forEach(contact ->
                addresses.put(contact.getBrokerId(), new HostPort(contact.getGrpcHost(), contact.getGrpcPort())));
        return addresses;
    }

    static Contact encode(int brokerId, HostPort grpc) {
        return Contact.newBuilder()
                .setBrokerId(brokerId)
                .setGrpcHost(grpc.host())
                .setGrpcPort(grpc.port())
                .build();
    }
}

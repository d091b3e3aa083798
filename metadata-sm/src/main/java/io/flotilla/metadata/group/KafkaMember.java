package io.flotilla.metadata.group;

import java.util.List;

/**
 * The properties that only a Kafka client in a server-assigned group has. Stored from feature level 5 on.
 *
 * @param rackId empty if it gave none
 * @param classicProtocols the assignors of a member that uses the classic protocol, in order of preference; empty for a
 *     member that uses the consumer protocol
 * @param classicVersion the version in which a classic member encodes its subscription and expects its assignment
 */
public record KafkaMember(String rackId, List<String> classicProtocols, int classicVersion) {
    public KafkaMember {
        classicProtocols = List.copyOf(classicProtocols);
    }

    /** Returns the properties of a member that uses the consumer protocol. */
    public static KafkaMember inRack(String rackId) {
        return new KafkaMember(rackId, List.of(), 0);
    }
}

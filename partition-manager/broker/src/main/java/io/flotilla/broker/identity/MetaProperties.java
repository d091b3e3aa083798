package io.flotilla.broker.identity;

import io.flotilla.metadata.FeatureLevels;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes {@code meta.properties}. The package description specifies the format. */
final class MetaProperties {
    /** A directory's version is the feature level that its cluster has reached. */
    private static final List<String> VERSIONS = IntStream.rangeClosed(
                    FeatureLevels.FIRST, FeatureLevels.SUPPORTED.max())
            .mapToObj(Integer::toString)
            .toList();

    private static final String CHECKSUM = "crc32c=";

    private MetaProperties() {}

    static byte[] encode(Identity identity) {
        StringBuilder text = new StringBuilder();
        text.append("format.version=").append(identity.formatVersion()).append('\n');
        text.append("node.id=").append(identity.nodeId()).append('\n');
        text.append("directory.id=").append(identity.directoryId()).append('\n');
        identity.membership().ifPresent(membership -> {
            text.append("cluster.id=").append(membership.clusterId()).append('\n');
            text.append("metadata.voters=").append(voters(membership.voters())).append('\n');
            if (!membership.recoveries().isEmpty()) {
                text.append("metadata.recoveries=")
                        .append(membership.recoveries().stream()
                                .map(GroupId::toString)
                                .collect(Collectors.joining(",")))
                        .append('\n');
            }
        });
        if (identity.metadataStarted()) {
            text.append("metadata.started=true\n");
        }
        if (identity.metadataRetired()) {
            text.append("metadata.retired=true\n");
        }
        if (!identity.contacts().isEmpty()) {
            text.append("metadata.contacts=")
                    .append(contacts(identity.contacts()))
                    .append('\n');
        }
        String checksum = checksum(text.toString());
        text.append(CHECKSUM).append(checksum).append('\n');
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * @throws IllegalArgumentException if the bytes are damaged
     * @throws IOException if they are intact but were written by a later release
     */
    static Identity decode(byte[] bytes) throws IOException {
        String text = new String(bytes, StandardCharsets.UTF_8);
        int last = text.lastIndexOf(CHECKSUM);
        if (last < 0 || !text.substring(last).equals(CHECKSUM + checksum(text.substring(0, last)) + "\n")) {
            throw new IllegalArgumentException("its checksum is missing or wrong");
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (String line : text.substring(0, last).split("\n")) {
            int equals = line.indexOf('=');
            if (equals < 0) {
                throw new IllegalArgumentException("line '" + line + "' is not of the form key=value");
            }
            values.put(line.substring(0, equals), line.substring(equals + 1));
        }
        String version = required(values, "format.version");
        if (!VERSIONS.contains(version)) {
            throw new IOException("the data directory's meta.properties has format.version " + version
                    + ", and this release knows " + String.join(", ", VERSIONS) + " only; start a newer release");
        }
        return new Identity(
                Integer.parseInt(version),
                Integer.parseInt(required(values, "node.id")),
                required(values, "directory.id"),
                membership(values),
                "true".equals(values.get("metadata.started")),
                "true".equals(values.get("metadata.retired")),
                parseContacts(values.get("metadata.contacts")));
    }

    private static Optional<Membership> membership(Map<String, String> values) {
        String clusterId = values.get("cluster.id");
        return clusterId == null
                ? Optional.empty()
                : Optional.of(new Membership(
                        clusterId,
                        parseVoters(required(values, "metadata.voters")),
                        parseGroups(values.get("metadata.recoveries"))));
    }

    private static List<GroupId> parseGroups(@Nullable String text) {
        return text == null
                ? List.of()
                : Stream.of(text.split(",", -1))
                        .map(UUID::fromString)
                        .map(GroupId::new)
                        .toList();
    }

    private static String required(Map<String, String> values, String key) {
        String value = values.get(key);
        if (value == null) {
            throw new IllegalArgumentException("it lacks " + key);
        }
        return value;
    }

    private static String voters(List<Peer> voters) {
        return voters.stream()
                .map(voter -> voter.id() + "@" + new HostPort(voter.host(), voter.port()))
                .collect(Collectors.joining(","));
    }

    private static List<Peer> parseVoters(String text) {
        List<Peer> voters = new ArrayList<>();
        for (String voter : text.split(",", -1)) {
            int at = voter.indexOf('@');
            if (at < 0) {
                throw new IllegalArgumentException("metadata.voters holds '" + voter + "'");
            }
            HostPort address = HostPort.parse(voter.substring(at + 1));
            voters.add(new Peer(new PeerId(voter.substring(0, at)), address.host(), address.port()));
        }
        return voters;
    }

    private static String contacts(List<VoterContact> contacts) {
        return contacts.stream()
                .map(contact -> contact.brokerId() + "@" + contact.grpc())
                .collect(Collectors.joining(","));
    }

    private static List<VoterContact> parseContacts(@Nullable String text) {
        List<VoterContact> contacts = new ArrayList<>();
        for (String contact : text == null ? new String[0] : text.split(",", -1)) {
            int at = contact.indexOf('@');
            if (at < 0) {
                throw new IllegalArgumentException("metadata.contacts holds '" + contact + "'");
            }
            contacts.add(new VoterContact(
                    Integer.parseInt(contact.substring(0, at)), HostPort.parse(contact.substring(at + 1))));
        }
        return contacts;
    }

    private static String checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return String.format("%08x", crc.getValue());
    }
}

package io.flotilla.broker.peer.metadata;

import io.flotilla.broker.peer.BlockingCalls;
import io.flotilla.broker.peer.GroupBrokers;
import io.flotilla.metadata.replica.SnapshotSource;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;

/**
 * Fetches a metadata snapshot from another voter over the internal service. It is sent in one message, so it is limited to 64
 * MiB, like every image that a broker follows.
 *
 * <p>Threading: safe for all threads.
 */
public final class RemoteSnapshots implements SnapshotSource {
    private final GroupId metadataGroup;
    private final GroupBrokers brokers;
    private final MetadataClient client;

    public RemoteSnapshots(GroupId metadataGroup, GroupBrokers brokers, MetadataClient client) {
        this.metadataGroup = metadataGroup;
        this.brokers = brokers;
        this.client = client;
    }

    @Override
    public ByteBuffer read(long minIndex) throws IOException {
        IOException refusal = new IOException("no other voter of the metadata is known");
        for (int broker : brokers.of(metadataGroup)) {
            try {
                return BlockingCalls.await(client.readMetadataSnapshot(broker, brokers.image(), minIndex));
            } catch (InterruptedIOException stopped) {
                throw stopped;
            } catch (IOException unavailable) {
                unavailable.addSuppressed(refusal);
                refusal = unavailable;
            }
        }
        throw refusal;
    }
}

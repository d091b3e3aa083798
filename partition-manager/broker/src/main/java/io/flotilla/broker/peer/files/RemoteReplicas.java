package io.flotilla.broker.peer.files;

import io.flotilla.broker.internal.v1.DescribeMemberResponse;
import io.flotilla.broker.internal.v1.DescribeReplicaResponse;
import io.flotilla.broker.peer.BlockingCalls;
import io.flotilla.broker.peer.GroupBrokers;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.broker.peer.replica.ReplicaClient;
import io.flotilla.broker.throttle.ReplicationThrottle;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.catchup.ReplicaDigests;
import io.flotilla.raftlog.catchup.ReplicaManifest;
import io.flotilla.raftlog.catchup.ReplicaSource;
import io.flotilla.raftlog.catchup.RetainedLog;
import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the files and digests of other brokers' replicas over the internal service.
 *
 * <p>Threading: safe for all threads.
 */
public final class RemoteReplicas implements ReplicaSource {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteReplicas.class);

    /** How often and at what interval a source is asked for the checkpoint that it is writing. */
    private static final int CHECKPOINT_POLLS_MAX = 50;

    private static final Duration CHECKPOINT_POLL_INTERVAL = Duration.ofMillis(100);

    private final GroupBrokers brokers;
    private final ReplicaFilesClient files;
    private final ReplicaClient replicas;
    private final ReplicationThrottle throttle;

    /** @param throttle of this broker's fetches */
    public RemoteReplicas(GroupBrokers brokers, PeerClient peerClient, ReplicationThrottle throttle) {
        this.throttle = throttle;
        this.brokers = brokers;
        this.files = new ReplicaFilesClient(peerClient);
        this.replicas = new ReplicaClient(peerClient);
    }

    @Override
    public Offer requestOffer(GroupId group, long minIndex, KnownPrefix prefix) throws IOException {
        IOException refusal = new IOException("no other broker is known to have group " + group);
        for (int broker : brokers.of(group)) {
            try {
                MetadataImage known = brokers.image();
                DescribeReplicaResponse response = isThrottled(group)
                        ? currentManifest(broker, known, group, minIndex, prefix)
                        : BlockingCalls.await(files.describeReplica(broker, known, group, minIndex, prefix));
                return new RemoteOffer(broker, known, group, response);
            } catch (IOException unavailable) {
                unavailable.addSuppressed(refusal);
                refusal = unavailable;
            }
        }
        throw refusal;
    }

    /** Waits for a checkpoint of all that the source has now, because the entries after it are not throttled. */
    private DescribeReplicaResponse currentManifest(
            int broker, MetadataImage known, GroupId group, long minIndex, KnownPrefix prefix) throws IOException {
        long index = Math.max(
                minIndex,
                BlockingCalls.await(replicas.describeMember(broker, known, group))
                        .getLastIndex());
        for (int poll = 1; ; poll++) {
            try {
                return BlockingCalls.await(files.describeReplica(broker, known, group, index, prefix));
            } catch (IOException notYet) {
                if (poll == CHECKPOINT_POLLS_MAX) {
                    throw notYet;
                }
                pause(CHECKPOINT_POLL_INTERVAL);
            }
        }
    }

    private static void pause(Duration duration) throws InterruptedIOException {
        try {
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting to fetch a replica");
        }
    }

    @Override
    public Optional<RetainedLog> retained(GroupId group) {
        for (int broker : brokers.of(group)) {
            try {
                DescribeMemberResponse member =
                        BlockingCalls.await(replicas.describeMember(broker, brokers.image(), group));
                if (member.hasFirstSegmentOffset()) {
                    return Optional.of(new RetainedLog(member.getCommittedIndex(), member.getFirstSegmentOffset()));
                }
            } catch (IOException unavailable) {
                LOG.debug("broker {} did not describe its replica group={}", broker, group, unavailable);
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean isThrottled(GroupId group) {
        return throttle.limits(group);
    }

    @Override
    public boolean isThrottledAnywhere(GroupId group) {
        return throttle.limitsAnyBroker(group);
    }

    @Override
    public Map<String, ReplicaDigests> digests(GroupId group) {
        Map<String, ReplicaDigests> known = new LinkedHashMap<>();
        for (int broker : brokers.of(group)) {
            try {
                known.put(
                        "broker " + broker,
                        DigestMessages.decode(BlockingCalls.await(files.digests(broker, brokers.image(), group))));
            } catch (IOException unavailable) {
                LOG.debug("broker {} did not report its segments group={}", broker, group, unavailable);
            }
        }
        return known;
    }

    private final class RemoteOffer implements Offer {
        private final int broker;
        private final MetadataImage known;
        private final GroupId group;
        private final ReplicaManifest manifest;
        private final ByteBuffer configuration;

        RemoteOffer(int broker, MetadataImage known, GroupId group, DescribeReplicaResponse response)
                throws IOException {
            this.broker = broker;
            this.known = known;
            this.group = group;
            this.manifest = ReplicaManifest.decode(response.getManifest().asReadOnlyByteBuffer());
            this.configuration = response.getConfiguration().asReadOnlyByteBuffer();
        }

        @Override
        public ReplicaManifest manifest() {
            return manifest;
        }

        @Override
        public Optional<ByteBuffer> configuration() {
            return Optional.of(configuration).filter(ByteBuffer::hasRemaining);
        }

        @Override
        public ByteBuffer read(long baseOffset, int position, int length) throws IOException {
            if (isThrottled(group) && !brokers.isAssignedHere(group)) { // the rest of the file could take hours
                throw new Gone("the reassignment of group " + group + " to this broker was canceled");
            }
            ReplicationThrottle.Grant grant = throttle.reserve(group, length);
            pause(grant.delay());
            return BlockingCalls.await(files.readSegment(broker, known, group, baseOffset, position, grant.bytes()));
        }

        @Override
        public String origin() {
            return "broker " + broker;
        }
    }
}

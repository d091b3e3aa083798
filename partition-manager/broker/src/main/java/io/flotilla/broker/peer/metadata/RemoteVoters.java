package io.flotilla.broker.peer.metadata;

import io.flotilla.broker.internal.v1.DescribeVotersResponse;
import io.flotilla.broker.peer.BlockingCalls;
import io.flotilla.broker.peer.VoterContacts;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers the metadata voters by asking other brokers, each once: first the known ones, then those that they name.
 *
 * <p>Threading: safe for all threads.
 */
public final class RemoteVoters {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteVoters.class);

    private final int self;
    private final VoterContacts contacts;
    private final MetadataClient client;

    /** @param self this broker's id */
    public RemoteVoters(int self, VoterContacts contacts, MetadataClient client) {
        this.self = self;
        this.contacts = contacts;
        this.client = client;
    }

    /**
     * Returns the voters of the committed configuration, from the group's leader; empty if no leader was found.
     *
     * @param known brokers that are believed to vote
     * @throws InterruptedIOException if interrupted
     */
    public Optional<List<PeerId>> committed(MetadataImage image, List<Integer> known) throws InterruptedIOException {
        Deque<Integer> candidates = new ArrayDeque<>(known);
        candidates.addAll(contacts.brokerIds());
        Set<Integer> asked = new HashSet<>();
        asked.add(self);
        for (Integer broker = candidates.poll(); broker != null; broker = candidates.poll()) {
            if (!asked.add(broker)) {
                continue;
            }
            try {
                DescribeVotersResponse response = BlockingCalls.await(client.describeVoters(broker, image));
                if (response.getCommittedCount() > 0) {
                    return Optional.of(response.getCommittedList().stream()
                            .map(PeerId::new)
                            .toList());
                }
                response.getContactsList().forEach(contact -> candidates.add(contact.getBrokerId()));
                if (response.hasLeaderBrokerId()) {
                    candidates.addFirst(response.getLeaderBrokerId());
                }
            } catch (InterruptedIOException stopped) {
                throw stopped;
            } catch (IOException unavailable) {
                LOG.debug("broker {} did not report the metadata voters", broker, unavailable);
            }
        }
        return Optional.empty();
    }
}

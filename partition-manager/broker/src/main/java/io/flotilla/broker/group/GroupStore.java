package io.flotilla.broker.group;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.raftlog.raft.Leadership;
import java.util.concurrent.CompletableFuture;

/** The view of the replicated metadata that the coordinators of groups and of transactions need. */
public interface GroupStore {
    /** The newest image applied here. */
    MetadataImage image();

    /** The consumer groups as of the newest entry applied here. */
    Groups groups();

    /** The transactional ids as of the newest entry applied here. */
    Transactions transactions();

    /** This broker's role in the metadata group. */
    Leadership leadership();

    /** Replicates a command, if this broker leads; fails with NOT_LEADER or another retriable error otherwise. */
    CompletableFuture<Outcome> propose(MetadataCommand command);

    /** A ReadIndex barrier: completes once everything committed before the call is applied here, if this broker leads. */
    CompletableFuture<Void> readBarrier();
}

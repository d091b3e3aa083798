package io.flotilla.broker.voter;

import io.flotilla.archive.context.MetadataLeader;
import io.flotilla.broker.metadata.VoterMetadata;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.store.Snapshot;
import io.flotilla.raftlog.raft.Leadership;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The local metadata voter as the archive uses it. The voter may come and go while the broker runs. Threading: thread-safe. */
public record VoterLeader(MetadataRole role) implements MetadataLeader {
    @Override
    public OptionalLong term() {
        Leadership now = role.groups().leadership();
        return now.ready() ? OptionalLong.of(now.term()) : OptionalLong.empty();
    }

    @Override
    public MetadataImage image() {
        return role.groups().image();
    }

    @Override
    public Groups groups() {
        return role.groups().groups();
    }

    @Override
    public Optional<Snapshot> roundSnapshot() {
        return role.voter().flatMap(VoterMetadata::roundSnapshot);
    }

    @Override
    public CompletableFuture<Outcome> propose(MetadataCommand command) {
        return role.groups().propose(command);
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
        return role.groups().readBarrier();
    }
}

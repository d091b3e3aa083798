package io.flotilla.mirror.sync;

import io.flotilla.protocol.record.Compression;
import java.time.Duration;
import java.util.Optional;

/**
 * What a mirror copies, and how.
 *
 * @param compression for topics whose {@code compression.type} is {@code producer}; empty for the codec that their producers use
 * @param replicationFactor of new topics; 0 for the brokers' default
 * @param refreshInterval how often topics, settings and ACLs are compared; committed offsets are compared five times as often
 */
public record MirrorSettings(
        NameFilter topics,
        NameFilter groups,
        boolean copiesAcls,
        Optional<Compression> compression,
        int replicationFactor,
        Duration refreshInterval) {}

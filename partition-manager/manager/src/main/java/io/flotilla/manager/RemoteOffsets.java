package io.flotilla.manager;

import io.flotilla.raftlog.partition.LogSample;
import io.flotilla.raftlog.raft.GroupId;
import java.util.Optional;

/** Reads what other brokers' replicas have at an offset. */
@FunctionalInterface
public interface RemoteOffsets {
    /** Returns a sample of a broker's replica, or empty if it has no open one or does not respond. Blocks for a few seconds at most. */
    Optional<LogSample> sampleAt(int brokerId, GroupId group, long offset);
}

package io.flotilla.manager;

import io.flotilla.raftlog.raft.GroupId;
import java.util.OptionalLong;

/** Reads the offsets of other brokers' replicas. */
@FunctionalInterface
public interface RemoteOffsets {
    /** Returns the high watermark of a broker's replica, or empty if it has no open one or does not respond. Blocks for a few seconds at most. */
    OptionalLong highWatermark(int brokerId, GroupId group);
}

package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.raft.LogPosition;

/**
 * A lower bound on what a member's term, vote, configuration and log must contain at its next start. Raft assumes that
 * this state is never lost (Raft dissertation, §3.8); the watermark detects when it is.
 *
 * @param term the latest durable term
 * @param votedFor the vote in that term, empty for none
 * @param flushed the last entry known to be synced, {@link LogPosition#NONE} for none
 * @param configuration the position of the latest durable configuration, {@link LogPosition#NONE} for none; the initial
 *     configuration has term 0
 * @param configurationCrc the CRC-32C of the configuration file
 * @param base the position at which the member started without a log, {@link LogPosition#NONE} if its log is complete;
 *     entries up to it exist only in its state machine
 */
record HardStateWatermark(
        long term,
        String votedFor,
        LogPosition flushed,
        LogPosition configuration,
        int configurationCrc,
        LogPosition base) {
    /** Returns the watermark of a member without hard state. */
    static HardStateWatermark startingAt(LogPosition base) {
        return new HardStateWatermark(0, "", LogPosition.NONE, LogPosition.NONE, 0, base);
    }
}

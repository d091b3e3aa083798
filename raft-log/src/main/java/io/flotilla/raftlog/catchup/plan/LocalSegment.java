package io.flotilla.raftlog.catchup.plan;

/**
 * A segment on this broker's disk.
 *
 * @param bytes its size, 0 or more
 * @param comparedCrc CRC-32C of its prefix that is as long as the wanted segment with this base offset; meaningless if
 *     the file is shorter or no such segment is wanted
 */
public record LocalSegment(long baseOffset, int bytes, int comparedCrc) {}

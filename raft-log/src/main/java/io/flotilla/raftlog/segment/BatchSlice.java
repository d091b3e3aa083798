package io.flotilla.raftlog.segment;

import java.nio.ByteBuffer;

/**
 * Whole batches, as stored.
 *
 * @param bytes      owned by the caller; not a read-only buffer, which protobuf would have to copy
 * @param nextOffset one past their last record
 */
public record BatchSlice(ByteBuffer bytes, long nextOffset) {}

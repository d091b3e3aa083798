package io.flotilla.raftlog.raft.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteOutput;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/**
 * Exposes the array behind an entry's data. Protobuf's own view is read-only, and the JDK copies such a buffer to compute
 * its CRC.
 */
final class EntryData extends ByteOutput {
    private @Nullable ByteBuffer lastPart;

    private EntryData() {}

    /** Returns a view of the data, which the caller must not change. */
    static ByteBuffer of(LogEntryProto entry) {
        ByteString data = entry.getStateMachineLogEntry().getLogData();
        EntryData output = new EntryData();
        try {
            UnsafeByteOperations.unsafeWriteTo(data, output);
        } catch (IOException impossible) {
            throw new UncheckedIOException("nothing is written", impossible);
        }
        ByteBuffer part = output.lastPart;
        return (part != null && part.remaining() == data.size() ? part : data.asReadOnlyByteBuffer()).slice();
    }

    @Override
    public void writeLazy(byte[] value, int offset, int length) {
        lastPart = ByteBuffer.wrap(value, offset, length);
    }

    @Override
    public void writeLazy(ByteBuffer value) {
        lastPart = value;
    }

    // The bytes of the other methods may change after the call, so they are not used.

    @Override
    public void write(byte value) {}

    @Override
    public void write(byte[] value, int offset, int length) {}

    @Override
    public void write(ByteBuffer value) {}
}

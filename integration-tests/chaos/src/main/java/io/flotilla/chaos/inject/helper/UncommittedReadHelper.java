package io.flotilla.chaos.inject.helper;

import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.segment.BatchSlice;
import io.flotilla.raftlog.segment.LogEnd;
import io.flotilla.raftlog.segment.SegmentVerifier;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** Serves the batches that a segment's file has after the high watermark. */
public class UncommittedReadHelper extends CountingHelper {
    /** Returns the intact batch that starts at an offset, or nothing if there is none. */
    public BatchSlice beyond(Path directory, LogEnd end, long offset) {
        BatchSlice nothing = new BatchSlice(ByteBuffer.allocate(0), offset);
        try {
            for (RecordBatch batch : RecordBatch.in(bytesAfter(directory, end))) {
                batch.checkCrc();
                if (batch.baseOffset() == offset) {
                    hit("P23-read");
                    return new BatchSlice(batch.buffer(), batch.lastOffset() + 1);
                }
            }
            return nothing;
        } catch (LogException partlyWritten) {
            return nothing;
        }
    }

    private static ByteBuffer bytesAfter(Path directory, LogEnd end) {
        return UninterruptibleIo.get(() -> {
            try (InputStream file = Files.newInputStream(directory.resolve(SegmentVerifier.nameOf(end.activeBase())))) {
                file.skipNBytes(end.activeBytes());
                return ByteBuffer.wrap(file.readAllBytes());
            }
        });
    }
}

package io.flotilla.raftlog.raft.ratis.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogWriterTest {
    /** A small entry counts as one block of the 32 MiB. */
    private static final int ON_HEAP = (32 << 20) / Records.BLOCK_BYTES;

    private static final int ENTRIES_PER_WRITE = 1_024;

    @Test
    void shouldKeepTheNewestOfTenTimesTheEntriesOnTheHeapAndReadOlderOnesFromDisk(@TempDir Path root)
            throws IOException {
        SteppedLog log = new SteppedLog(root);
        MemberLog member = log.open(1);
        List<LogEntryProto> entries = LongStream.range(0, 10L * ON_HEAP)
                .mapToObj(index -> SteppedLog.entry(1, index, 4))
                .toList();

        for (int first = 0; first < entries.size(); first += ENTRIES_PER_WRITE) {
            entries.subList(first, first + ENTRIES_PER_WRITE).forEach(entry -> {
                var unused = member.append(entry);
            });
            log.work();
        }

        assertThat(log.failures).isEmpty();
        int firstOnHeap = 9 * ON_HEAP;
        for (int index = firstOnHeap - 1; index >= 0; index -= 100) {
            assertThat(member.read(index)).isEqualTo(entries.get(index)).isNotSameAs(entries.get(index));
        }
        for (int index = firstOnHeap; index < entries.size(); index++) {
            assertThat(member.read(index)).isSameAs(entries.get(index));
        }
        log.shared.close();
    }
}

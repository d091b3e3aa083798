package io.flotilla.raftlog.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BufferedLogIndexTest {
    private final IndexStore store = new InMemoryIndexStore();
    private final LogIndex stored = store.of(new GroupId(new UUID(1, 1)));
    private final LogIndex gathering = new BufferedLogIndex(stored);

    @Test
    void shouldStorePointsBeforeTheMarkThatCoversThem() throws IOException {
        gathering.add(List.of(point(10)));
        assertThat(stored.atOrBefore(10)).isEmpty();

        gathering.mark(11);

        assertThat(stored.atOrBefore(10)).contains(point(10));
    }

    @Test
    void shouldCutPointsThatItHasNotStoredYet() throws IOException {
        gathering.add(List.of(point(10), point(20)));

        gathering.truncateTo(20, point(20).maxTimestampBefore());

        assertThat(gathering.atOrBefore(30)).contains(point(10));
    }

    @Test
    @Tag("long")
    void shouldFindWhatAPlainIndexFindsAndGatherNoMoreThanItsBound() throws IOException {
        LogIndex plain = store.of(new GroupId(new UUID(1, 2)));
        Random random = new Random(1);
        for (int offset = 0; offset < 2 * 10 * BufferedLogIndex.BUFFERED_MAX; offset += 2) {
            plain.add(List.of(point(offset)));
            gathering.add(List.of(point(offset)));

            int wanted = random.nextInt(offset + 5);
            assertThat(gathering.atOrBefore(wanted)).isEqualTo(plain.atOrBefore(wanted));
            assertThat(gathering.lastBeforeTime(wanted / 5)).isEqualTo(plain.lastBeforeTime(wanted / 5));
        }
        assertThat(stored.atOrBefore(0)).isPresent();
    }

    private static IndexEntry point(int offset) {
        return new IndexEntry(offset, 0, offset, offset / 5);
    }
}

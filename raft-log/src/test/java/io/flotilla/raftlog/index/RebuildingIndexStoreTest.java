package io.flotilla.raftlog.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RebuildingIndexStoreTest extends IndexStoreContract {
    private final Path directory;

    @SuppressWarnings("NullAway.Init") // by openStore
    private FailingIndex failing;

    RebuildingIndexStoreTest(@TempDir Path directory) {
        this.directory = directory.resolve("index");
    }

    @Override
    IndexStore openStore() throws IOException {
        failing = FailingIndex.open(directory);
        return failing.store();
    }

    @Test
    void shouldGoOnAfterAFailureWhichRocksDbItselfDoesNot() throws IOException {
        LogIndex index = store.of(LOG);
        index.add(List.of(point(10, 1)));
        IndexStore failed = ((RebuildingIndexStore) store).current();

        failing.failOnce();

        assertThatThrownBy(() -> failed.of(LOG).add(List.of(point(20, 2)))).isInstanceOf(IOException.class);
        index.add(List.of(point(20, 2)));
        assertThat(index.atOrBefore(25)).contains(point(20, 2));
        assertThat(index.atOrBefore(15)).isEmpty();
        addNeighbours();
    }

    @Test
    void shouldMarkNothingUntilALogHasAddedAgainWhatWasLost() throws IOException {
        LogIndex index = store.of(LOG);
        index.add(List.of(point(10, 1)));
        index.mark(15);
        index.refill(() -> {
            throw new AssertionError("nothing is lost yet");
        });
        failing.failOnce();

        index.mark(25); // which finds out

        assertThat(store.of(LOG).marked()).isEmpty();
        index.refill(() -> false);
        index.mark(25);
        assertThat(store.of(LOG).marked()).isEmpty();
        index.refill(() -> {
            index.add(List.of(point(10, 1), point(20, 2)));
            return true;
        });
        index.mark(25);
        assertThat(store.of(LOG).marked()).hasValue(25);
        assertThat(index.atOrBefore(15)).contains(point(10, 1));
        addNeighbours();
    }

    @Test
    void shouldFailWhenItWouldHaveToBeRebuiltTooOften() throws IOException {
        LogIndex index = store.of(LOG);
        for (int renewal = 0; renewal < RebuildLimit.REBUILDS_MAX; renewal++) {
            index.add(List.of(point(10, 1)));
            failing.failOnce();
        }
        index.add(List.of(point(10, 1)));
        addNeighbours();
        failing.failOnce();

        assertThatThrownBy(() -> index.add(List.of(point(20, 2))))
                .isInstanceOf(FailedIndex.class)
                .hasMessageContaining("6 times within 5 minutes");
    }
}

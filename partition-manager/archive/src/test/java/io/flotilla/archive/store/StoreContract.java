package io.flotilla.archive.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What every {@link ObjectStore} does. */
public abstract class StoreContract {
    protected abstract ObjectStore store();

    protected static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    protected final void put(String key, String text) throws IOException {
        store().put(key, ObjectStore.Content.of(bytes(text)));
    }

    @Test
    protected void shouldPassTheProbeAndLeaveNothingBehind() throws IOException {
        put("a/probe/left-over", "x");

        StoreProbe.run(store(), "a/probe/");

        assertThat(store().directories()).isEmpty();
    }

    @Test
    protected void shouldReadWholeObjectsAndRanges() throws IOException {
        put("a/b/c", "0123456789");
        put("a/b/c", "0123456789");

        assertThat(store().get("a/b/c")).isEqualTo(bytes("0123456789"));
        assertThat(store().get("a/b/c", 7, 3)).isEqualTo(bytes("789"));
        assertThatThrownBy(() -> store().get("a/b/c", 8, 3)).isInstanceOf(DamagedObject.class);
        assertThatThrownBy(() -> store().get("a/b/d"))
                .isInstanceOf(DamagedObject.class)
                .hasMessageContaining("a/b/d is not in");
    }

    @Test
    protected void shouldListBelowAPrefixWhileObjectsAreDeleted() throws IOException {
        for (int i = 0; i < 25; i++) {
            put("a/s/" + i % 3 + "/" + i, "xy");
        }
        put("a/sibling", "x");
        put("b/s/1", "x");
        List<Long> sizes = new ArrayList<>();

        store().list("a/s/", (key, bytes) -> {
            sizes.add(bytes);
            store().delete(key);
            store().delete(key);
        });
        store().list("a/s/", (key, bytes) -> sizes.add(-1L));

        assertThat(sizes).hasSize(25).containsOnly(2L);
        assertThat(store().directories()).containsExactlyInAnyOrder("a", "b");
    }
}

package io.flotilla.mirror.back;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.CommittedOffset;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BookmarkTest {
    private static final String ID = "a".repeat(32);

    @Test
    void shouldTranslateAPositionWithoutSkippingARecord() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            List<Long> offsets = LongStream.range(10, 40)
                    .filter(offset -> random.nextInt(5) > 0)
                    .boxed()
                    .toList();
            Bookmark at = new Bookmark(ID, 10, 10, 10);

            for (long next : offsets) {
                for (long position = 0; position <= next; position++) {
                    long before = position;
                    long exact = Math.min(position, 10)
                            + offsets.stream().filter(offset -> offset < before).count();
                    boolean isExact = position >= at.offset() || position <= at.sharedEnd();
                    assertThat(at.translate(position))
                            .as("seed %d", seed)
                            .isBetween(isExact ? exact : at.sharedEnd(), exact);
                }
                at = Bookmark.of(at.after(next).stored(), ID).orElseThrow();
            }
        }
    }

    @Test
    void shouldIgnoreTheBookmarkOfAnotherTopic() {
        assertThat(Bookmark.of(new Bookmark(ID, 1, 2, 2).stored(), "b".repeat(32)))
                .isEmpty();
        assertThat(Bookmark.of(CommittedOffset.of(1), ID)).isEmpty();
    }
}

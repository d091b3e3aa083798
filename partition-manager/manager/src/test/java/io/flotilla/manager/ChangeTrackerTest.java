package io.flotilla.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.MetadataImage;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeTrackerTest {
    private final ChangeTracker tracker = new ChangeTracker();
    private final MetadataImage image = MetadataImage.empty("cluster");

    @Test
    void shouldSkipAPassOnlyIfTheLastFoundNothingAndItsInputsAreTheSame() {
        assertThat(tracker.needsPass(image, 0)).isTrue();
        tracker.passed(false);
        assertThat(tracker.needsPass(image, 0)).isTrue();
        tracker.passed(true);
        assertThat(tracker.needsPass(image, 0)).isFalse();

        assertThat(tracker.needsPass(image, 1)).isTrue();
        assertThat(tracker.needsPass(image, 1)).as("after a pass that failed").isTrue();
        tracker.passed(true);
        assertThat(tracker.needsPass(MetadataImage.of("cluster", 1, 0, List.of(), List.of()), 1))
                .isTrue();
    }
}

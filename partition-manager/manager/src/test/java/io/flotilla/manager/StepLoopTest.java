package io.flotilla.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StepLoopTest {
    @Test
    void shouldTakeTheNextStepWhateverTheOneBeforeThrew() throws InterruptedException {
        CountDownLatch steps = new CountDownLatch(3);

        try (StepLoop loop = StepLoop.start("steps-of-a-test", 1, (nowMillis, wake) -> {
            steps.countDown();
            throw new StackOverflowError("a bug of this test");
        })) {
            assertThat(loop).isNotNull();
            assertThat(steps.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void shouldGatherImagesOfLargeClustersOnlyAndForASecondAtMost() {
        assertThat(StepLoop.debounceMillis(199)).isZero();
        assertThat(StepLoop.debounceMillis(1_000)).isEqualTo(500);
        assertThat(StepLoop.debounceMillis(100_000)).isEqualTo(1_000);
    }
}

package io.flotilla.suite.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class ResourceUsageTest {
    @Test
    void shouldReadAProcessWhoseThreadsAreEnding() throws IOException {
        for (int sample = 0; sample < 500; sample++) {
            for (int thread = 1; thread <= 20; thread++) {
                long nanos = thread * 200_000L;
                new Thread(() -> LockSupport.parkNanos(nanos)).start();
            }

            assertThat(ResourceUsage.of(ProcessHandle.current().pid()).contextSwitches())
                    .isPositive();
        }
    }
}

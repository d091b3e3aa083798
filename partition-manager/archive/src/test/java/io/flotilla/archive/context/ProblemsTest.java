package io.flotilla.archive.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProblemsTest {
    private static final Duration LONG = Duration.ofSeconds(20);

    private final AtomicLong nanos = new AtomicLong();
    private final Problems problems = new Problems(nanos::get);

    @Test
    void shouldReportAProblemAsLastingOnlyIfItsFailuresContinue() {
        problems.failed(Problems.Activity.UPLOAD, "a", "the store is down");
        nanos.addAndGet(LONG.toNanos());
        assertThat(problems.lasting(LONG)).isEmpty();

        problems.failed(Problems.Activity.UPLOAD, "a", "the store is down");
        problems.succeeded(Problems.Activity.UPLOAD, "b");
        assertThat(problems.lasting(LONG)).containsExactly("uploading segments fails: the store is down");

        problems.succeeded(Problems.Activity.UPLOAD, "a");
        assertThat(problems.lasting(Duration.ZERO)).isEmpty();
    }

    @Test
    void shouldKeepALimitedNumberOfSubjectsAndForgetThoseThatAreNotRetried() {
        for (int subject = 0; subject < 10 * Problems.SUBJECTS_MAX; subject++) {
            problems.failed(Problems.Activity.READ, subject, "failure " + subject);
        }
        for (int subject = 0; subject < Problems.SUBJECTS_MAX - 1; subject++) {
            problems.succeeded(Problems.Activity.READ, subject);
        }
        assertThat(problems.lasting(Duration.ZERO)).containsExactly("reading remote records fails: failure 999");

        nanos.addAndGet(Problems.FORGOTTEN_AFTER.toNanos() + 1);

        assertThat(problems.lasting(Duration.ZERO)).isEmpty();
    }
}

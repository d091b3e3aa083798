package io.flotilla.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AppendRejectionsTest {
    private final Refused keyless = new Refused(ErrorCode.INVALID_RECORD, "no key");

    private long nowNanos;
    private final AppendRejections rejections = new AppendRejections(() -> nowNanos);

    @Test
    void shouldCountOnlyPermanentRejectionsSinceTheLastAppend() {
        rejections.onResult("orders", keyless);
        rejections.onResult("orders", null);
        rejections.onResult("orders", new Refused(ErrorCode.OVERLOADED, "later"));
        assertThat(rejections.byTopic()).isEmpty();

        rejections.onResult("orders", keyless);
        nowNanos = 7;
        rejections.onResult("orders", new CompletionException(keyless));

        assertThat(rejections.byTopic()).containsEntry("orders", new AppendRejections.Series(2, 0, 7, "no key"));
    }

    @Test
    void shouldBoundTheTopicsAndForgetThem() {
        IntStream.range(0, 10 * AppendRejections.TOPICS_MAX)
                .forEach(topic -> rejections.onResult("t" + topic, keyless));
        assertThat(rejections.byTopic()).hasSize(AppendRejections.TOPICS_MAX);

        nowNanos += AppendRejections.KEPT.toNanos() + 1;
        rejections.onResult("orders", keyless);

        assertThat(rejections.byTopic()).containsOnlyKeys("orders");
    }
}

package io.flotilla.chaos.workload.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.port.CallResult;
import org.junit.jupiter.api.Test;

final class ProbeWorkloadTest {
    private static final CallResult<Boolean> OK = CallResult.ok(true);
    private static final CallResult<Boolean> UNKNOWN = CallResult.info("UnknownTopicOrPartitionException: no topic");
    private static final CallResult<Boolean> EXISTS = CallResult.info("TopicExistsException: it exists");
    private static final CallResult<Boolean> TIMEOUT = CallResult.info("TimeoutException: no response");

    @Test
    void shouldCountATopicThatWasGoneAndExistsAgainAsRecreated() {
        assertThat(ProbeWorkload.recreation(OK, EXISTS)).isEqualTo(OK);
        assertThat(ProbeWorkload.recreation(UNKNOWN, EXISTS)).isEqualTo(OK);
    }

    @Test
    void shouldKeepWaitingIfEitherRequestGotNoResponse() {
        assertThat(ProbeWorkload.recreation(TIMEOUT, EXISTS)).isEqualTo(EXISTS);
        assertThat(ProbeWorkload.recreation(OK, TIMEOUT)).isEqualTo(TIMEOUT);
    }
}

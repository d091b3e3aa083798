package io.flotilla.chaos.port.kafka;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrashableConsumerTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldEndWhileACommitHasNoResponse(boolean crashes) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            CrashableConsumer consumer = CrashableConsumer.open(Map.of(
                    "bootstrap.servers", "127.0.0.1:" + silent.getLocalPort(),
                    "group.id", "g",
                    "group.protocol", "consumer",
                    "enable.auto.commit", "false",
                    "request.timeout.ms", "200"));
            consumer.use(one -> {
                one.commitAsync(Map.of(new TopicPartition("t", 0), new OffsetAndMetadata(1)), (done, failure) -> {});
                return one;
            });

            if (crashes) {
                consumer.crash();
            } else {
                consumer.close();
            }

            assertThatThrownBy(() -> consumer.poll(Duration.ZERO)).hasMessage("the consumer has ended");
        }
    }
}

package io.flotilla.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FlotillaClient;
import io.flotilla.client.NewTopic;
import io.flotilla.client.Position;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.RecordMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RecreatedTopicProducerTest extends SdkTest {
    @Test
    void shouldWriteToTheNewTopicWithoutARestartOfTheProducer() {
        try (FlotillaClient operator = FlotillaClient.connect(cluster.bootstrap());
                Producer producer = client.producer()) {
            for (int i = 0; i < 5; i++) {
                producer.send(ProducerRecord.of(first, null, new byte[1])).join();
            }

            operator.admin().deleteTopic(name);
            operator.admin().createTopic(NewTopic.of(name, 2, 1));
            List<CompletableFuture<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                sent.add(producer.send(ProducerRecord.of(first, null, new byte[1])));
            }

            for (int i = 0; i < 100; i++) {
                assertThat(sent.get(i).join().offset()).isEqualTo(i);
            }
            assertThat(client.admin().listOffsets(Map.of(first, Position.end())))
                    .containsEntry(first, 100L);
            assertThat(client.admin().trim(first, 10)).isEqualTo(10);
        }
    }
}

package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.thirdparty.kafka.common.compress.Compression;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchPartition;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchTopic;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData;
import io.flotilla.thirdparty.kafka.common.record.internal.MemoryRecords;
import io.flotilla.thirdparty.kafka.common.record.internal.SimpleRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaFetchQuotaTest {
    @Test
    void shouldReturnNoMoreInOneFetchThanTheQuotaAllowsInTenSeconds(@TempDir Path directory) throws Exception {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[3_000]));
        FetchRequestData everything = new FetchRequestData()
                .setMaxBytes(1 << 20)
                .setTopics(List.of(new FetchTopic()
                        .setTopic("metered")
                        .setPartitions(List.of(new FetchPartition().setPartitionMaxBytes(1 << 20)))));
        try (SecuredKafka kafka = new SecuredKafka(directory, "required");
                WireKafka client = kafka.wire(SecuredKafka.ROOT)) {
            kafka.create("metered");
            for (int i = 0; i < 30; i++) {
                client.ask(WireKafka.produce("metered", -1, batch.buffer()), 12);
            }
            kafka.root()
                    .alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of("user", SecuredKafka.ROOT)),
                            List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 1_000.0)))))
                    .all()
                    .get();
            await().until(() -> !kafka.root()
                    .describeClientQuotas(ClientQuotaFilter.all())
                    .entities()
                    .get()
                    .isEmpty());

            FetchResponseData response = (FetchResponseData) client.ask(everything, 12);

            assertThat(response.responses().get(0).partitions().get(0).records().sizeInBytes())
                    .isEqualTo(3 * batch.sizeInBytes());
            assertThat(response.throttleTimeMs()).isBetween(1, 10_000);
        }
    }
}

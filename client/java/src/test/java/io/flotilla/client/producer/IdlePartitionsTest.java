package io.flotilla.client.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.client.ClientSettings;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.ProducerSettings;
import io.flotilla.client.RecordMetadata;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.metadata.MetadataCache;
import io.flotilla.client.metadata.TopicMetadata;
import io.flotilla.client.metrics.ClientMetrics;
import io.flotilla.client.scripted.ScriptedCluster;
import io.flotilla.client.transport.AppendStreams;
import io.flotilla.client.transport.BrokerCalls;
import io.flotilla.client.transport.BrokerDirectory;
import io.flotilla.client.transport.Channels;
import io.flotilla.client.transport.EventLoop;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class IdlePartitionsTest {
    private static final TopicPartition P0 = new TopicPartition("orders", 0);

    /** A partition would take them for old ones if their sequences began a second time under one identity. */
    @Test
    void shouldStoreNewRecordsOfAPartitionWhoseStateWasDropped() throws IOException {
        try (ScriptedCluster cluster = ScriptedCluster.start(1).withTopic("orders", 2);
                EventLoop loop = new EventLoop("test-client");
                Channels channels = new Channels(cluster.settings());
                FlotillaProducer producer = producer(cluster.settings(), channels, loop)) {
            for (int round = 0; round < 3; round++) {
                RecordMetadata stored =
                        producer.send(ProducerRecord.of(P0, null, new byte[1])).join();
                assertThat(stored.duplicate()).isFalse();
                assertThat(stored.offset()).isEqualTo(round);

                await().until(() -> cluster.openLanes() == 0);
                assertThat(cluster.openAppendStreams()).isZero();
            }
        }
    }

    @Test
    void shouldKeepNothingOfAPartitionThatNobodyWritesTo() throws IOException {
        try (ScriptedCluster cluster = ScriptedCluster.start(1).withTopic("orders", 2);
                EventLoop loop = new EventLoop("test-client");
                Channels channels = new Channels(cluster.settings())) {
            BrokerCalls calls = calls(cluster.settings(), channels, loop);
            MetadataCache metadata = new MetadataCache(cluster.settings(), calls, loop);
            BatchTracker account = new BatchTracker(new BufferBudget(1_000), ClientMetrics.NONE);
            PartitionSender.Context around = new PartitionSender.Context(
                    cluster.settings(),
                    ProducerSettings.DEFAULT,
                    new AppendStreams(channels, "", loop),
                    metadata,
                    new ProducerIdSource(calls, Duration.ofSeconds(5)),
                    Optional.empty(),
                    loop,
                    account);
            List<WeakReference<PartitionSender>> made = new ArrayList<>();
            PartitionSenders senders = new PartitionSenders(
                    (partition, topic) -> {
                        PartitionSender sender = new PartitionSender(
                                partition,
                                topic,
                                new RecordAccumulator(
                                        ProducerSettings.DEFAULT,
                                        new BatchLimit(topic),
                                        account::created,
                                        CompletableFuture::new),
                                around);
                        made.add(new WeakReference<>(sender));
                        return sender;
                    },
                    loop,
                    Duration.ofMillis(100),
                    topics -> {});
            TopicMetadata topic =
                    metadata.lookUp("orders", Duration.ofSeconds(5)).join();

            RecordAccumulator.Added added = senders.of(P0, topic)
                    .accumulator()
                    .add(ProducerRecord.of(P0, null, new byte[1]), 0, 1, System.nanoTime());
            senders.of(P0, topic).wake();
            assertThat(Objects.requireNonNull(added).future().join().offset()).isZero();

            await().until(() -> {
                System.gc();
                return made.get(0).refersTo(null);
            });
            assertThat(made).hasSize(1);
        }
    }

    private static BrokerCalls calls(ClientSettings settings, Channels channels, EventLoop loop) {
        return new BrokerCalls(settings, channels, new BrokerDirectory(settings.bootstrap()), loop);
    }

    private static FlotillaProducer producer(ClientSettings settings, Channels channels, EventLoop loop) {
        BrokerCalls calls = calls(settings, channels, loop);
        return new FlotillaProducer(
                settings,
                ProducerSettings.DEFAULT,
                channels,
                calls,
                new MetadataCache(settings, calls, loop),
                Clock.systemUTC(),
                () -> {},
                Duration.ofMillis(100),
                Optional.empty());
    }
}

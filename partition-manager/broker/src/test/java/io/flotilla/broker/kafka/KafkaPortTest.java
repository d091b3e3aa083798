package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.flotilla.broker.Page;
import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.thirdparty.kafka.common.Uuid;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.MetadataResponseData;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Whatever some clients do, the others are served. */
class KafkaPortTest {
    private static final int CLIENTS = 8;
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static EmbeddedCluster cluster;
    private static HostPort port;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        Map<String, String> settings = Map.of(
                "auto.create.topics.enable", "true",
                "topic.delete.grace.ms", "0",
                "group.min.session.timeout.ms", "100",
                // A join waits for members that are gone until their sessions end, and a damaged one asks for hours.
                "group.max.session.timeout.ms", "3000",
                "group.consumer.session.timeout.ms", "3000",
                "replicas.max", "40");
        cluster = EmbeddedCluster.start(new EmbeddedSettings(1, directory, 0, settings));
        port = cluster.brokers().get(0).kafka().orElseThrow();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Gives up early, so that a record that has to wait for others fails. */
    private static Producer<String, String> producer() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", cluster.bootstrapServers(),
                "max.block.ms", "10000",
                "request.timeout.ms", "9000",
                "delivery.timeout.ms", "10000",
                "linger.ms", "0");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    @Test
    void whateverComesIsAnsweredOrEndsItsConnection() throws Exception {
        sendAnything(20_261_223, seed -> seed < 20_261_223 + 300);
    }

    @Test
    @Tag("long")
    void whateverComesForAMinuteIsAnsweredOrEndsItsConnection() throws Exception {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        sendAnything(System.nanoTime(), next -> System.nanoTime() < end);
    }

    private static void sendAnything(long firstSeed, LongPredicate goesOn) throws Exception {
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS + 1);
        try (Complaints complaints = new Complaints();
                Producer<String, String> producer = producer()) {
            RandomTraffic traffic = new RandomTraffic(port, topicIds("orders", "payments"));
            AtomicLong seeds = new AtomicLong(firstSeed);
            List<Future<?>> ends = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                ends.add(clients.submit(() -> {
                    for (long seed = seeds.getAndIncrement(); goesOn.test(seed); seed = seeds.getAndIncrement()) {
                        traffic.connect(seed);
                    }
                    return null;
                }));
            }
            CompletableFuture<Void> ended = new CompletableFuture<>();
            String topic = "good-" + firstSeed;
            Future<Integer> good = clients.submit(() -> {
                int written = 0;
                while (!ended.isDone()) {
                    assertThat(producer.send(new ProducerRecord<>(topic, Integer.toString(written)))
                                    .get()
                                    .offset())
                            .isEqualTo(written);
                    written++;
                }
                return written;
            });
            try {
                for (Future<?> end : ends) {
                    end.get();
                }
            } finally {
                ended.complete(null);
            }

            assertThat(good.get()).isPositive();
            assertThat(complaints.all)
                    .as("after requests from the seed %d on", firstSeed)
                    .isEmpty();
            await().atMost(PATIENCE).untilAsserted(KafkaPortTest::assertThatNothingIsHeld);
        } finally {
            clients.shutdownNow();
            assertThat(clients.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    private static List<Uuid> topicIds(String... names) throws IOException {
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(true);
        for (String name : names) {
            request.topics().add(new MetadataRequestTopic().setName(name));
        }
        try (WireKafka client = new WireKafka(port)) {
            return client.ask(request, 12, 9, new MetadataResponseData()).topics().stream()
                    .map(MetadataResponseData.MetadataResponseTopic::topicId)
                    .toList();
        }
    }

    private static void assertThatNothingIsHeld() throws Exception {
        Page metrics = Page.of(cluster.brokers().get(0), "/metrics");
        assertThat(metrics.value("flotilla_append_in_flight_bytes")).isZero();
        assertThat(metrics.value("flotilla_fetch_in_flight_bytes")).isZero();
    }

    /** What a broker says of itself that no client should be able to have it say. */
    private static final class Complaints extends AppenderBase<ILoggingEvent> implements AutoCloseable {
        private final ConcurrentLinkedQueue<String> all = new ConcurrentLinkedQueue<>();
        private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);

        Complaints() {
            start();
            root.addAppender(this);
        }

        @Override
        protected void append(ILoggingEvent event) {
            if (event.getLevel().isGreaterOrEqual(Level.ERROR)
                    || (event.getLevel() == Level.WARN && event.getThrowableProxy() != null)) {
                all.add(event + " "
                        + (event.getThrowableProxy() == null
                                ? ""
                                : event.getThrowableProxy().getMessage()));
            }
        }

        @Override
        public void close() {
            root.detachAppender(this);
            stop();
        }
    }

    /** Each of them says that it sends as much as the broker takes in one request, and then nothing. */
    @Test
    void clientsThatStopInTheMiddleOfARequestTakeNothingFromOthers() throws Exception {
        List<Socket> silent = new ArrayList<>();
        try (Producer<String, String> producer = producer()) {
            for (int i = 0; i < 100; i++) {
                Socket client = new Socket(port.host(), port.port());
                silent.add(client);
                ByteBuffer start = ByteBuffer.allocate(20).putInt(100 << 20); // kind and version are 0, as of an append
                client.getOutputStream().write(start.array());
            }

            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>("silence", "x".repeat(500_000)))
                        .get();
            }
        } finally {
            for (Socket client : silent) {
                client.close();
            }
        }
    }

    @Test
    void aClientThatSpeaksSomethingElseEndsOnlyItself() throws Exception {
        try (Producer<String, String> producer = producer();
                Socket other = new Socket(port.host(), port.port())) {
            producer.send(new ProducerRecord<>("others", "before")).get();

            other.setSoTimeout(Math.toIntExact(PATIENCE.toMillis()));
            other.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            assertThat(other.getInputStream().read()).isEqualTo(-1);
            producer.send(new ProducerRecord<>("others", "after")).get();
        }
    }
}

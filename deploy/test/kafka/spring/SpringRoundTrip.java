import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListener;

/**
 * Starts a Spring application twice. Each time it declares its topic, writes records and receives them. The second
 * start finds the topic, adds a partition to it, and must resume at the committed offsets.
 */
public final class SpringRoundTrip {
    private static final int RECORDS = 1000;
    private static final int TIMEOUT_SECONDS = 30;

    private SpringRoundTrip() {}

    /** @param arguments addresses of brokers, and a topic that does not exist */
    public static void main(String[] arguments) throws Exception {
        runApplication(arguments[0], arguments[1], 2);
        runApplication(arguments[0], arguments[1], 3);
        System.out.println("none");
    }

    private static void runApplication(String servers, String topic, int partitions) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers);
        var producers = new DefaultKafkaProducerFactory<>(settings, new StringSerializer(), new StringSerializer());
        BlockingQueue<ConsumerRecord<String, String>> received = new LinkedBlockingQueue<>();
        try (var context = new GenericApplicationContext()) {
            context.registerBean(KafkaAdmin.class, () -> new KafkaAdmin(settings));
            context.registerBean(NewTopic.class, () -> TopicBuilder.name(topic).partitions(partitions).build());
            context.registerBean(DefaultKafkaProducerFactory.class, () -> producers);
            context.registerBean(ConcurrentMessageListenerContainer.class, () -> container(servers, topic, received::add));
            context.refresh();
            int created = context.getBean(KafkaAdmin.class).describeTopics(topic).get(topic).partitions().size();
            require(created == partitions, "the topic has " + created + " partitions instead of " + partitions);

            var template = new KafkaTemplate<>(producers);
            List<CompletableFuture<?>> sent = new ArrayList<>();
            for (int i = 0; i < RECORDS; i++) {
                sent.add(template.send(topic, i % partitions, "key", partitions + "/" + i));
            }
            CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            expect(received, partitions);
        }
        try (Admin admin = Admin.create(settings)) {
            var offsets = admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get();
            long committed = offsets.values().stream().mapToLong(each -> each.offset()).sum();
            require(committed == (partitions - 1L) * RECORDS, "the container committed " + offsets);
        }
    }

    private static ConcurrentMessageListenerContainer<String, String> container(
            String servers, String topic, MessageListener<String, String> listener) {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "auto.offset.reset", "earliest");
        var properties = new ContainerProperties(topic);
        properties.setGroupId(topic);
        properties.setMessageListener(listener);
        return new ConcurrentMessageListenerContainer<>(
                new DefaultKafkaConsumerFactory<>(settings, new StringDeserializer(), new StringDeserializer()), properties);
    }

    /** Requires the records of this start, each partition's in order. */
    private static void expect(BlockingQueue<ConsumerRecord<String, String>> received, int partitions)
            throws InterruptedException {
        int[] counts = new int[partitions];
        for (int i = 0; i < RECORDS; i++) {
            ConsumerRecord<String, String> record = received.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            require(record != null, "only " + i + " of " + RECORDS + " records arrived");
            String expected = partitions + "/" + (record.partition() + partitions * counts[record.partition()]++);
            require(record.value().equals(expected), record.value() + " arrived instead of " + expected);
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}

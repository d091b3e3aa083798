import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Prints the offset of the first record that Kafka's Java consumer gets when it resumes at its group's offset. */
public final class FirstOffset {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private FirstOffset() {}

    /** @param arguments addresses of brokers, and the name of both the topic and the group */
    public static void main(String[] arguments) {
        Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0], "group.id", arguments[1]);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(arguments[1], 0)));
            var records = consumer.poll(TIMEOUT);
            System.out.println(records.isEmpty() ? "no record" : records.iterator().next().offset());
        }
    }
}

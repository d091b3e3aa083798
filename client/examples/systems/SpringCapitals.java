import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.transaction.KafkaTransactionManager;

/** Spring Kafka copies the lines of one topic to another, in capitals and exactly once. Each poll is one transaction. */
public final class SpringCapitals {
    public static void main(String[] arguments) {
        if (arguments.length != 3) {
            throw new IllegalArgumentException("give SERVERS INPUT OUTPUT");
        }
        Map<String, Object> writing = Map.of("bootstrap.servers", arguments[0], "transaction.timeout.ms", 20_000);
        var producers = new DefaultKafkaProducerFactory<>(writing, new StringSerializer(), new StringSerializer());
        producers.setTransactionIdPrefix("spring-capitals-");
        var template = new KafkaTemplate<>(producers);

        ContainerProperties listening = new ContainerProperties(arguments[1]);
        listening.setGroupId("spring-capitals");
        listening.setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
        listening.setMessageListener((BatchMessageListener<String, String>) records ->
                records.forEach(record -> template.send(arguments[2], record.value().toUpperCase(Locale.ROOT))));

        Map<String, Object> reading = Map.of(
                "bootstrap.servers", arguments[0],
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest",
                "session.timeout.ms", 10_000);
        var consumers = new DefaultKafkaConsumerFactory<>(reading, new StringDeserializer(), new StringDeserializer());
        new KafkaMessageListenerContainer<>(consumers, listening).start();
    }
}

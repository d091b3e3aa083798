import java.io.IOException;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringSerializer;

/** One transaction with Kafka's Java client; see the script {@code run}. */
public final class Commit {
    private Commit() {}

    public static void main(String[] arguments) throws IOException {
        Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0], "transactional.id", arguments[1]);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>(arguments[1], partition, null, "record"));
            }
            producer.flush();
            System.out.println("open");
            System.in.read();
            producer.commitTransaction();
            System.out.println("committed");
        } catch (ProducerFencedException fenced) {
            System.out.println("fenced");
        }
    }
}

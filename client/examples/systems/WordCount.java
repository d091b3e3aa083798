import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;

/**
 * Kafka Streams counts the words of a topic. The counts are stored in a state directory, and in a compacted changelog
 * topic from which they can be restored.
 */
public final class WordCount {
    public static void main(String[] arguments) {
        if (arguments.length < 4 || arguments.length > 5) {
            throw new IllegalArgumentException("give SERVERS INPUT OUTPUT DIRECTORY, and optionally exactly_once_v2");
        }
        Properties settings = new Properties();
        settings.put("bootstrap.servers", arguments[0]);
        settings.put("state.dir", arguments[3]);
        settings.put("application.id", "word-count");
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("commit.interval.ms", 500);
        settings.put("session.timeout.ms", 10_000);
        settings.put("processing.guarantee", arguments.length == 5 ? arguments[4] : "at_least_once");

        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(arguments[1])
                .flatMapValues(line -> List.of(line.split("\\s+")))
                .groupBy((key, word) -> word)
                .count(Materialized.as("counts"))
                .toStream()
                .mapValues((word, count) -> word + " " + count)
                .to(arguments[2]);

        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }
}

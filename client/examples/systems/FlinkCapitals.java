import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * Flink copies the lines of one topic to another, in capitals and at least once. Given a directory for checkpoints, it
 * copies exactly once, and a restart continues from the latest checkpoint.
 */
public final class FlinkCapitals {
    public static void main(String[] arguments) throws Exception {
        if (arguments.length < 3 || arguments.length > 4) {
            throw new IllegalArgumentException("give SERVERS INPUT OUTPUT, and optionally CHECKPOINTS");
        }
        boolean exactlyOnce = arguments.length == 4;
        KafkaSource<String> source = KafkaSource.<String>builder()
                .setBootstrapServers(arguments[0])
                .setTopics(arguments[1])
                .setGroupId("flink-capitals")
                .setValueOnlyDeserializer(new SimpleStringSchema())
                .build();
        KafkaSink<String> sink = KafkaSink.<String>builder()
                .setBootstrapServers(arguments[0])
                .setDeliveryGuarantee(exactlyOnce ? DeliveryGuarantee.EXACTLY_ONCE : DeliveryGuarantee.AT_LEAST_ONCE)
                .setTransactionalIdPrefix("flink-capitals")
                .setRecordSerializer(KafkaRecordSerializationSchema.builder()
                        .setTopic(arguments[2])
                        .setValueSerializationSchema(new SimpleStringSchema())
                        .build())
                .build();

        Configuration local = Configuration.fromMap(Map.of("jobmanager.bind-host", "127.0.0.1", "rest.bind-address", "127.0.0.1"));
        if (exactlyOnce) {
            keepCheckpoints(local, Files.createDirectories(Path.of(arguments[3])));
        }
        StreamExecutionEnvironment flink = StreamExecutionEnvironment.createLocalEnvironment(2, local);
        flink.enableCheckpointing(1_000);
        flink.fromSource(source, WatermarkStrategy.noWatermarks(), "lines")
                .map(line -> line.toUpperCase(Locale.ROOT))
                .sinkTo(sink);
        flink.execute("capitals");
    }

    private static void keepCheckpoints(Configuration settings, Path directory) throws IOException {
        settings.setString("execution.checkpointing.dir", directory.toUri().toString());
        settings.setString("execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION");
        try (Stream<Path> files = Files.walk(directory)) {
            files.filter(file -> file.endsWith("_metadata"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .ifPresent(latest -> settings.setString("execution.state-recovery.path", latest.toUri().toString()));
        }
    }
}

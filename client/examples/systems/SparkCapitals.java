import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.DataStreamWriter;
import org.apache.spark.sql.streaming.Trigger;

/** Spark's structured streaming copies the lines of a topic in capitals: to another topic, or to files if OUTPUT is a URL. */
public final class SparkCapitals {
    public static void main(String[] arguments) throws Exception {
        if (arguments.length != 4) {
            throw new IllegalArgumentException("give SERVERS INPUT OUTPUT FOLDER");
        }
        SparkSession spark = SparkSession.builder()
                .master("local[2]")
                .config("spark.ui.enabled", "false")
                .config("spark.driver.host", "127.0.0.1")
                .getOrCreate();
        DataStreamWriter<Row> capitals = spark.readStream()
                .format("kafka")
                .option("kafka.bootstrap.servers", arguments[0])
                // Kafka's admin client waits this long for a leader that has just died, by default a minute.
                .option("kafka.default.api.timeout.ms", 10_000)
                .option("kafka.request.timeout.ms", 10_000)
                .option("subscribe", arguments[1])
                .option("startingOffsets", "earliest")
                .load()
                .selectExpr("upper(cast(value as string)) as value")
                .writeStream()
                .trigger(Trigger.ProcessingTime(1_000))
                .option("checkpointLocation", arguments[3]);

        if (arguments[2].contains("://")) {
            capitals.format("text").option("path", arguments[2]);
        } else {
            capitals.format("kafka").option("kafka.bootstrap.servers", arguments[0]).option("topic", arguments[2]);
        }
        capitals.start().awaitTermination();
    }
}

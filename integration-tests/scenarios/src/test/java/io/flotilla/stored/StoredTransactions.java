package io.flotilla.stored;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.NewTopic;
import io.flotilla.client.TopicPartition;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The part of a {@link StoredCluster} that needs release 0.3.0 or later: a transaction in each state, followed by inline
 * and sideloaded entries. Each transaction writes a record whose key is its id, and commits an offset for a group of its
 * own. The producers stay open until the process halts, because closing one could end its transaction.
 */
final class StoredTransactions {
    /** The file, next to the data directories, that holds the result of {@link #states}. */
    static final String STATES = "transactions";

    /** Begins the names of these topics and groups. Their content changes when the brokers resume. */
    static final String PREFIX = "transactional-";

    static final TopicPartition REPLICATED = new TopicPartition(PREFIX + "replicated", 0);

    /** Has its only replica on broker 3, so its transactions stay prepared while that broker is down. */
    static final TopicPartition OFFLINE = new TopicPartition(PREFIX + "offline", 0);

    static final long GROUP_OFFSET = 1;

    /** Above the default of {@code raft.log.sideload.bytes.min}. */
    private static final int SIDELOADED_BYTES = 400 << 10;

    private static final int TIMEOUT_MILLIS = 3_600_000;

    private final String bootstrapServers;
    private final KafkaProducer<String, byte[]> committing;
    private final KafkaProducer<String, byte[]> aborting;
    private final KafkaProducer<String, byte[]> open;

    /** Completes two transactions and begins three. All brokers must be running. */
    StoredTransactions(EmbeddedCluster cluster, FlotillaClient client) throws InterruptedException, ExecutionException {
        bootstrapServers = cluster.bootstrapServers();
        client.admin().createTopic(NewTopic.of(REPLICATED.topic(), 1, StoredCluster.BROKERS));
        client.admin().createTopic(NewTopic.of(OFFLINE.topic(), 1, 1));
        client.admin().movePartition(OFFLINE, List.of(3));
        StoredCluster.awaitMove(client, OFFLINE, List.of(3));
        begin("committed", REPLICATED).commitTransaction();
        begin("aborted", REPLICATED).abortTransaction();
        committing = begin("committing", REPLICATED, OFFLINE);
        aborting = begin("aborting", REPLICATED, OFFLINE);
        open = begin("open", REPLICATED);
    }

    /** Prepares two of the open transactions. Broker 3 must be down. */
    void prepare() {
        committing.commitTransaction();
        aborting.abortTransaction();
    }

    /** Appends an entry of each kind, inside and outside a transaction. The crash must come before the next checkpoint. */
    void appendLastEntries() throws InterruptedException, ExecutionException {
        try (KafkaProducer<String, byte[]> plain = producer(Map.of())) {
            send(plain, REPLICATED, "inline");
            send(plain, REPLICATED, "sideloaded");
        }
        send(open, REPLICATED, "open inline");
        send(open, REPLICATED, "open sideloaded");
    }

    /** Returns each transactional id with its state, sorted by id. */
    static List<String> states(FlotillaClient client) {
        return client.transactions().list(true).transactions().stream()
                .map(transaction -> transaction.id() + " " + transaction.state())
                .toList();
    }

    /** Returns the value of a key's record, which is not a part of any other record. */
    static String valueFor(String key) {
        return "<value of " + key + ">" + ".".repeat(key.endsWith("sideloaded") ? SIDELOADED_BYTES : 0);
    }

    private KafkaProducer<String, byte[]> begin(String id, TopicPartition... partitions)
            throws InterruptedException, ExecutionException {
        var producer = producer(Map.of("transactional.id", id, "transaction.timeout.ms", TIMEOUT_MILLIS));
        producer.initTransactions();
        producer.beginTransaction();
        for (TopicPartition partition : partitions) {
            send(producer, partition, id);
        }
        Map<String, Object> group = Map.of("bootstrap.servers", bootstrapServers, "group.id", PREFIX + id);
        var read = new org.apache.kafka.common.TopicPartition(REPLICATED.topic(), REPLICATED.partition());
        try (var consumer = new KafkaConsumer<>(group, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            producer.sendOffsetsToTransaction(
                    Map.of(read, new OffsetAndMetadata(GROUP_OFFSET)), consumer.groupMetadata());
        }
        return producer;
    }

    private KafkaProducer<String, byte[]> producer(Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.put("bootstrap.servers", bootstrapServers);
        return new KafkaProducer<>(config, new StringSerializer(), new ByteArraySerializer());
    }

    private static void send(KafkaProducer<String, byte[]> producer, TopicPartition partition, String key)
            throws InterruptedException, ExecutionException {
        producer.send(new ProducerRecord<>(partition.topic(), key, valueFor(key).getBytes(StandardCharsets.UTF_8)))
                .get();
    }
}

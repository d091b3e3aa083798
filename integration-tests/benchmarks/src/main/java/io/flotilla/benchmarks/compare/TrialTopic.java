package io.flotilla.benchmarks.compare;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A contender has this topic for one load, with a replica on each broker. Closing deletes it. */
record TrialTopic(Contender contender, String name, int partitions) implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 300_000;

    /** Makes a topic, and returns when each of its partitions has taken a record. */
    static TrialTopic create(Contender contender, int partitions) throws IOException {
        TrialTopic topic = new TrialTopic(contender, "compare-" + UUID.randomUUID(), partitions);
        short replicas = (short) contender.brokers().brokerIds().size();
        try (Admin admin = topic.admin()) {
            topic.await(admin.createTopics(
                            List.of(new NewTopic(topic.name, partitions, replicas).configs(contender.topicSettings())))
                    .all());
        }
        topic.writeEach();
        return topic;
    }

    /** Writes a record to each partition, and waits until all are acknowledged. */
    void writeEach() throws IOException {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                contender.servers(),
                "delivery.timeout.ms",
                PATIENCE_MILLIS,
                "max.block.ms",
                PATIENCE_MILLIS,
                "retry.backoff.max.ms",
                100);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<?>> answers = new ArrayList<>();
            for (int partition = 0; partition < partitions; partition++) {
                answers.add(producer.send(new ProducerRecord<>(name, partition, null, new byte[1])));
            }
            for (Future<?> answer : answers) {
                await(answer);
            }
        }
    }

    /** Returns the broker that leads each partition, -1 for none. */
    List<Integer> leaders() throws IOException {
        try (Admin admin = admin()) {
            return requireNonNull(await(admin.describeTopics(List.of(name)).allTopicNames())
                            .get(name))
                    .partitions()
                    .stream()
                    .map(partition ->
                            partition.leader() == null ? -1 : partition.leader().id())
                    .toList();
        }
    }

    @Override
    public void close() throws IOException {
        try (Admin admin = admin()) {
            await(admin.deleteTopics(List.of(name)).all());
        }
    }

    private Admin admin() {
        return Admin.create(Map.of(
                "bootstrap.servers",
                contender.servers(),
                "default.api.timeout.ms",
                PATIENCE_MILLIS,
                "request.timeout.ms",
                PATIENCE_MILLIS));
    }

    private <T> T await(Future<T> answer) throws IOException {
        try {
            return answer.get();
        } catch (ExecutionException failure) {
            throw new IOException(contender.name() + " failed with topic " + name, failure.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + contender.name());
        }
    }
}

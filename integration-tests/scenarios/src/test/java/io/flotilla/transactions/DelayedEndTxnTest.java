package io.flotilla.transactions;

import static org.awaitility.Awaitility.await;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.NewTopic;
import io.flotilla.client.TransactionDescription;
import io.flotilla.client.TransactionState;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An EndTxn of the first protocol reaches a new coordinator, on a connection that is older than its term. */
@Tag("long")
class DelayedEndTxnTest {
    private static final short VERSION = 3;

    @Test
    void shouldDropItOnlyIfTheClientHasClosedTheConnection() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.startTemporary(3, Map.of("transaction.version", "1"));
                FlotillaClient client = FlotillaClient.connect(cluster.bootstrap());
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrapServers(), "transactional.id", "pay"),
                        new StringSerializer(),
                        new StringSerializer());
                Connections abandoned = new Connections(cluster);
                Connections waiting = new Connections(cluster)) {
            client.admin().createTopic(NewTopic.of("orders", 1, 3));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "a")).get();
            cluster.stop(coordinatorOf(client));
            TransactionDescription open = client.transactions().describe("pay");
            int coordinator = coordinatorOf(client);

            abandoned.send(coordinator, open, false);
            abandoned.closeAll();
            waiting.send(coordinator, open, true);

            await().atMost(Records.PATIENCE)
                    .until(() -> client.transactions().describe("pay").state() != TransactionState.ONGOING);
            Records.awaitCommitted(client, "orders", 0, "a");
        }
    }

    private static int coordinatorOf(FlotillaClient client) {
        return await().atMost(Records.PATIENCE)
                .until(() -> client.admin().describeCluster().metadataLeaderBrokerId(), OptionalInt::isPresent)
                .orElseThrow();
    }

    /** One to each broker. */
    private static final class Connections implements AutoCloseable {
        private final List<Socket> sockets = new ArrayList<>();

        Connections(EmbeddedCluster cluster) throws IOException {
            for (String address : cluster.bootstrapServers().split(",", -1)) {
                URI server = URI.create("kafka://" + address);
                sockets.add(new Socket(server.getHost(), server.getPort()));
            }
        }

        void send(int broker, TransactionDescription open, boolean commit) throws IOException {
            EndTxnRequestData request = new EndTxnRequestData()
                    .setTransactionalId(open.id())
                    .setProducerId(open.producerId())
                    .setProducerEpoch((short) open.producerEpoch())
                    .setCommitted(commit);
            ByteBuffer bytes = new EndTxnRequest.Builder(request, false)
                    .build(VERSION)
                    .serializeWithHeader(new RequestHeader(ApiKeys.END_TXN, VERSION, "test", 1));
            sockets.get(broker - 1)
                    .getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                            .putInt(bytes.remaining())
                            .put(bytes)
                            .array());
        }

        void closeAll() throws IOException {
            for (Socket socket : sockets) {
                socket.close();
            }
        }

        @Override
        public void close() throws IOException {
            closeAll();
        }
    }
}

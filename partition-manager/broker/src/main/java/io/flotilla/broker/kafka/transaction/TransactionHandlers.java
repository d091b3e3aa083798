package io.flotilla.broker.kafka.transaction;

import io.flotilla.broker.config.coordinator.TransactionSettings;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.kafka.group.offsets.OffsetCommitHandler;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.service.DataServices;
import io.flotilla.broker.transaction.TransactionCoordinator;
import io.flotilla.broker.transaction.TransactionRouter;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.thirdparty.kafka.common.message.AddOffsetsToTxnRequestData;
import io.flotilla.thirdparty.kafka.common.message.AddPartitionsToTxnRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeTransactionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.EndTxnRequestData;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListTransactionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.TxnOffsetCommitRequestData;
import io.flotilla.thirdparty.kafka.common.message.WriteTxnMarkersRequestData;
import java.util.Optional;

/** Registers the handlers of this package. */
public final class TransactionHandlers {
    private TransactionHandlers() {}

    public static void add(
            Handlers handlers,
            TransactionSettings settings,
            BrokerMetadata metadata,
            DataServices services,
            TransactionRouter router,
            OffsetCommitHandler commits) {
        TransactionCoordinator coordinator = router.local();
        EndTxnOrder order = new EndTxnOrder(coordinator::term, System::nanoTime);
        handlers.with(InitProducerIdRequestData.class, new InitProducerIdHandler(services.producerIds(), coordinator))
                .with(AddPartitionsToTxnRequestData.class, new AddPartitionsToTxnHandler(coordinator, order))
                .with(AddOffsetsToTxnRequestData.class, new AddOffsetsToTxnHandler(coordinator, order))
                .with(TxnOffsetCommitRequestData.class, new TxnOffsetCommitHandler(coordinator, commits))
                .with(EndTxnRequestData.class, new EndTxnHandler(coordinator, order))
                .with(DescribeTransactionsRequestData.class, new DescribeTransactionsHandler(coordinator))
                .with(ListTransactionsRequestData.class, new ListTransactionsHandler(coordinator, metadata))
                .with(WriteTxnMarkersRequestData.class, new WriteTxnMarkersHandler(services.replicas(), router))
                .advertise(() -> Optional.of(metadata.image())
                        .filter(image -> image.supports(Feature.TRANSACTIONS))
                        .map(image -> new Handlers.Feature(
                                "transaction.version", (short) 1, (short) settings.kafkaVersion(), image.version())));
    }
}

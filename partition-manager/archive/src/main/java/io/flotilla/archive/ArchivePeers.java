package io.flotilla.archive;

import io.flotilla.archive.v1.BrokerArchiveStatus;
import io.flotilla.archive.v1.BrokerStatusRequest;
import io.flotilla.archive.v1.CaptureReport;
import io.flotilla.archive.v1.CaptureRequest;
import java.util.concurrent.CompletableFuture;

/** The calls to the {@link BrokerArchive} of the broker with an id. Each fails with a retriable error if that does not respond. */
public interface ArchivePeers {
    CompletableFuture<CaptureReport> capture(int brokerId, CaptureRequest request);

    CompletableFuture<BrokerArchiveStatus> status(int brokerId, BrokerStatusRequest request);
}

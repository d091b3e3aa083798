package io.flotilla.raftlog.partition;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order of the batches that one sender pipelines to one partition without sequence numbers. A retriable failure
 * breaks the chain, and its later batches are refused, because they would be stored before the retry. A broken chain stays
 * broken; the sender's listener decides when a new one begins.
 *
 * <p>Threading: safe for all threads.
 */
public final class AppendChain {
    private final AtomicReference<@Nullable LogException> failure = new AtomicReference<>();

    /** Tells whether a batch depends on a chain for its order. One with a producer id or without a valid header does not. */
    public static boolean isNeededBy(ByteBuffer batch) {
        try {
            return !RecordBatch.at(batch, batch.position()).hasProducer();
        } catch (Refused malformed) {
            return false;
        }
    }

    /**
     * Records that a batch of the chain has failed.
     *
     * @param cause may be wrapped by a future
     * @return whether the failure is retriable; only such a failure breaks the chain
     */
    public boolean failed(Throwable cause) {
        LogException known = ProposalErrors.asLogException(cause);
        if (known.code().retriable()) {
            failure.compareAndSet(null, known);
        }
        return known.code().retriable();
    }

    /** Returns the failure that broke the chain. */
    public Optional<LogException> failure() {
        return Optional.ofNullable(failure.get());
    }

    /** Returns the error for a later batch if the chain is broken. It names no leader, since that may have changed again. */
    public Optional<Refused> refusal() {
        return failure()
                .map(first -> new Refused(
                        first.code() == ErrorCode.NOT_LEADER ? ErrorCode.LEADER_NOT_READY : first.code(),
                        "the batch is not stored because an earlier one failed (" + first.getMessage()
                                + "); send both again, in order"));
    }
}

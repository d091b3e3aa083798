package io.flotilla.cli;

import io.flotilla.client.TopicPartition;
import io.flotilla.client.TransactionAdmin;
import io.flotilla.client.TransactionDescription;
import io.flotilla.client.TransactionState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One transactional id, whose transaction is open until it is aborted. */
public final class MemoryTransactions implements TransactionAdmin {
    public static final String ID = "billing-1";
    private boolean open = true;

    @Override
    public Listing list(boolean includeIdle) {
        return new Listing(open || includeIdle ? List.of(describe(ID)) : List.of(), 0, List.of());
    }

    @Override
    public TransactionDescription describe(String id) {
        return new TransactionDescription(
                id,
                open ? TransactionState.ONGOING : TransactionState.PREPARE_ABORT,
                7,
                0,
                Duration.ofMinutes(1),
                Optional.of(Duration.ofSeconds(3)),
                1,
                List.of(new TopicPartition("orders", 0)),
                List.of("billing"));
    }

    @Override
    public boolean abort(String id) {
        boolean wasOpen = open;
        open = false;
        return wasOpen;
    }

    @Override
    public boolean abortHanging(TopicPartition partition) {
        return false;
    }
}

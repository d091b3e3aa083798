package io.flotilla.chaos.workload.transaction;

import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.MemberOptions;
import io.flotilla.chaos.port.TransactionPort;
import io.flotilla.chaos.workload.ClientThreads;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.WorkloadContext;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A member of W4's group. Some of its transactions are aborted, and it sometimes restarts, which causes rebalances. Threading: one thread at a time. */
final class TransactionCopier implements ClientThreads.Step, AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(8);
    private static final Duration POLL_INTERVAL_MAX = Duration.ofSeconds(30);
    private static final int STEPS_PER_ABORT = 10;
    private static final int STEPS_PER_RESTART = 300;

    private record Session(ClientPort client, TransactionPort.Copier copier) {}

    private final WorkloadContext context;
    private final MemberOptions member;
    private final Topic copies;
    private final SplittableRandom random;
    private @Nullable Session session;

    TransactionCopier(WorkloadContext context, String id, Topic originals, Topic copies) {
        this.context = context;
        this.member = new MemberOptions("W4", Set.of(originals.name()), id, SESSION_TIMEOUT, POLL_INTERVAL_MAX);
        this.copies = copies;
        this.random = context.random(id);
    }

    @Override
    public void run() throws InterruptedException {
        Session own = session;
        if (own == null) {
            open();
            return;
        }
        own.copier().copy(POLL, random.nextInt(STEPS_PER_ABORT) != 0);
        if (!own.copier().isUsable() || random.nextInt(STEPS_PER_RESTART) == 0) {
            own.copier().leave();
            close();
        }
    }

    private void open() throws InterruptedException {
        ClientPort client = context.connect();
        CallResult<TransactionPort.Copier> opened = client.transactions().copier(member, copies.name());
        context.recorder().count("copier start", opened.outcome());
        if (opened.isOk()) {
            session = new Session(client, opened.get());
        } else {
            client.close();
            TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
        }
    }

    @Override
    public void close() {
        Session own = session;
        session = null;
        if (own != null) {
            own.client().close();
        }
    }
}

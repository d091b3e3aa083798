package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.AdminPort;
import io.flotilla.chaos.port.CallResult;
import java.util.List;

/**
 * Reads the bounds of one partition through a different client each time, so that a client's cached leader cannot hide
 * a stale one.
 *
 * <p>Threading: one thread runs the steps.
 */
final class BoundsReader implements ClientThreads.Step {
    private final Recorder recorder;
    private final List<AdminPort> clients;
    private final PartitionName partition;
    private final int process;
    private final RateLimiter rateLimiter;
    private int asked;

    BoundsReader(Recorder recorder, List<AdminPort> clients, PartitionName partition, int process, double perSecond) {
        this.recorder = recorder;
        this.clients = List.copyOf(clients);
        this.partition = partition;
        this.process = process;
        this.rateLimiter = new RateLimiter(perSecond);
    }

    @Override
    public void run() {
        if (!rateLimiter.awaitDue()) {
            return;
        }
        rateLimiter.done(1);
        // Each client in turn, in two rounds for the end and then in one for the start.
        boolean end = asked / clients.size() % 3 != 2;
        AdminPort admin = clients.get(asked % clients.size());
        asked++;
        long startNanos = recorder.nanos();
        CallResult<Long> callResult = end ? admin.logEnd(partition) : admin.logStart(partition);
        recorder.count("bound read", callResult.outcome());
        Long offset = callResult.value();
        if (offset != null) {
            recorder.write(nanos -> new Event.BoundRead(nanos, startNanos, process, partition, end, offset));
        }
    }
}

package io.flotilla.cli.broker;

import io.flotilla.cli.command.ProgressPoller;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.client.Admin;
import io.flotilla.client.BrokerDescription;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;

/** Waits until a draining broker leads no partitions, and reports progress on stderr. */
final class DrainWaiter {
    private final Admin admin;
    private final PrintStream err;

    DrainWaiter(Admin admin, PrintStream err) {
        this.admin = admin;
        this.err = err;
    }

    /**
     * Returns the broker's description once it leads no partitions.
     *
     * @throws CommandFailed if it still leads partitions after the timeout, or has left the cluster
     */
    BrokerDescription await(BrokerDescription initial, Duration timeout) {
        ProgressPoller poller = new ProgressPoller(err, "a broker", timeout);
        BrokerDescription current = initial;
        while (current.leaderCount() > 0) {
            poller.report("broker " + current.brokerId() + ": leads " + current.leaderCount() + " partitions");
            if (!poller.awaitNextPoll()) {
                throw timedOut(current, timeout);
            }
            current = describe(current.brokerId());
        }
        return current;
    }

    private BrokerDescription describe(int brokerId) {
        Optional<BrokerDescription> found = admin.describeCluster().brokers().stream()
                .filter(broker -> broker.brokerId() == brokerId)
                .findFirst();
        return found.orElseThrow(() -> new CommandFailed(new Failure(
                "cannot drain broker " + brokerId,
                "it has left the cluster meanwhile",
                "`flotilla broker list` shows the brokers",
                ExitCode.NOT_FOUND)));
    }

    private static CommandFailed timedOut(BrokerDescription current, Duration timeout) {
        return new CommandFailed(new Failure(
                "could not drain broker " + current.brokerId() + " within " + timeout.toMillis() + " ms",
                "it still leads " + current.leaderCount() + " partitions and continues draining",
                "`flotilla broker show " + current.brokerId()
                        + "` lists them; one whose other replicas are down or behind, or that has none, stays there",
                ExitCode.TIMEOUT));
    }
}

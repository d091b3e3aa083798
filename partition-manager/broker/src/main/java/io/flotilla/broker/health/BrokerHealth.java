package io.flotilla.broker.health;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The liveness and readiness checks of a broker. Liveness decides whether to restart this broker, and readiness whether a rolling
 * restart may continue with the next one.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class BrokerHealth {
    private static final String BROKER = "broker";

    /** The states of a broker, in the order in which it enters them. */
    public enum State {
        DISCOVERING,
        REGISTERING,
        SERVING,
        STOPPING
    }

    private final List<Supplier<List<Problem>>> livenessChecks = new CopyOnWriteArrayList<>();
    private final List<Supplier<List<Problem>>> readinessChecks = new CopyOnWriteArrayList<>();
    private volatile State state = State.DISCOVERING;
    private volatile List<Problem> fatal = List.of();

    /** Adds a check that fails when only a restart can help. It runs until the broker is stopping. */
    public void addLivenessCheck(Supplier<List<Problem>> check) {
        livenessChecks.add(check);
    }

    /** Adds a check that runs while the broker is serving. */
    public void addReadinessCheck(Supplier<List<Problem>> check) {
        readinessChecks.add(check);
    }

    /** Ignores an earlier state, because startup may finish after shutdown has begun. */
    public synchronized void enter(State next) {
        if (next.compareTo(state) > 0) {
            state = next;
        }
    }

    /** Records that the broker cannot continue or could not start. */
    public void failed(Throwable reason) {
        fatal = List.of(new Problem(BROKER, "it cannot continue: " + reason.getMessage()));
    }

    public HealthReport alive() {
        List<Problem> problems = new ArrayList<>(fatal);
        if (state != State.STOPPING) {
            problems.addAll(run(livenessChecks));
        }
        return new HealthReport(problems);
    }

    public HealthReport ready() {
        HealthReport alive = alive();
        if (!alive.isGood()) {
            return alive;
        }
        return switch (state) {
            case DISCOVERING ->
                notServing(
                        "it is searching for its cluster at the seeds; the log shows which brokers it is waiting for");
            case REGISTERING -> notServing("it is not registered with the cluster yet");
            case SERVING -> new HealthReport(run(readinessChecks));
            case STOPPING -> notServing("it is stopping");
        };
    }

    private static HealthReport notServing(String reason) {
        return new HealthReport(List.of(new Problem(BROKER, reason)));
    }

    private static List<Problem> run(List<Supplier<List<Problem>>> checks) {
        return checks.stream().flatMap(check -> check.get().stream()).toList();
    }
}

package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.port.AdminPort;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.ClientPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * W7: several clients create, alter, delete and describe topics with a few names. Each name is a register. Its value is
 * the topic's {@code retention.ms}, which is unique to each call, or nothing while the topic does not exist.
 */
public final class AdminWorkload implements Workload {
    /** The prefix of its topics' names. */
    public static final String PREFIX = "register-";

    private static final int CLIENTS = 3;
    private static final int NAMES = 3;
    private static final double CALLS_PER_SECOND = 1;
    private static final String REGISTER = "retention.ms";

    /** Far longer than any run, so that retention deletes nothing. */
    private static final long VALUE_LEAST = 1_000_000_000_000L;

    private final Recorder recorder;
    private final int replicas;
    private final AtomicLong lastValue = new AtomicLong(VALUE_LEAST);
    private final List<ClientPort> clients = new ArrayList<>();
    private final List<ClientThreads.ClientThread> threads = new ArrayList<>();

    private AdminWorkload(Recorder recorder, int replicas) {
        this.recorder = recorder;
        this.replicas = replicas;
    }

    /** @param replicas of each topic */
    public static AdminWorkload start(WorkloadContext context, int replicas) {
        return start(context, replicas, CLIENTS, AdminWorkload::paced);
    }

    /**
     * Starts clients whose timing the caller controls.
     *
     * @param timing wraps a step that makes one call immediately
     */
    public static AdminWorkload start(
            WorkloadContext context, int replicas, int clients, UnaryOperator<ClientThreads.Step> timing) {
        AdminWorkload workload = new AdminWorkload(context.recorder(), replicas);
        for (int i = 0; i < clients; i++) {
            String name = "W7-" + i;
            ClientPort client = context.connect();
            workload.clients.add(client);
            AdminClient calling = workload.new AdminClient(client.admin(), context.random(name));
            workload.threads.add(context.threads().start(name, calling.process, timing.apply(calling)));
        }
        return workload;
    }

    private static ClientThreads.Step paced(ClientThreads.Step call) {
        RateLimiter rateLimiter = new RateLimiter(CALLS_PER_SECOND);
        return () -> {
            if (rateLimiter.awaitDue()) {
                rateLimiter.done(1);
                call.run();
            }
        };
    }

    private final class AdminClient implements ClientThreads.Step {
        private final AdminPort admin;
        private final SplittableRandom random;
        private int process = recorder.nextProcess();

        AdminClient(AdminPort admin, SplittableRandom random) {
            this.admin = admin;
            this.random = random;
        }

        @Override
        public void run() {
            String topic = PREFIX + random.nextInt(NAMES);
            String value = Long.toString(lastValue.incrementAndGet());
            switch (random.nextInt(6)) {
                case 0 ->
                    write("create", topic, value, () -> admin.create(topic, 1, replicas, Map.of(REGISTER, value)));
                case 1 -> write("delete", topic, "", () -> admin.delete(topic));
                case 2, 3 -> write("alter", topic, value, () -> admin.alter(topic, Map.of(REGISTER, value)));
                default -> describe(topic);
            }
        }

        private void write(String call, String topic, String value, Supplier<CallResult<Boolean>> asking) {
            long op = invoked(call, topic, value);
            completed(op, asking.get().map(done -> ""));
        }

        private void describe(String topic) {
            long op = invoked("describe", topic, "");
            completed(op, admin.describe(topic).map(AdminClient::register));
        }

        private static String register(Optional<Map<String, String>> settings) {
            return settings.map(all -> all.getOrDefault(REGISTER, "none")).orElse("");
        }

        private long invoked(String call, String topic, String value) {
            long op = recorder.nextOp();
            recorder.write(nanos -> new Event.AdminInvoked(nanos, op, process, call, topic, value));
            return op;
        }

        private void completed(long op, CallResult<String> callResult) {
            String value = callResult.value();
            recorder.write(nanos -> new Event.AdminCompleted(
                    nanos, op, process, callResult.outcome(), value == null ? "" : value, callResult.error()));
            recorder.count("admin call", callResult.outcome());
            if (callResult.outcome() == Outcome.INFO) {
                process = recorder.nextProcess();
            }
        }
    }

    @Override
    public String name() {
        return "W7";
    }

    @Override
    public void stop() {
        threads.forEach(ClientThreads.ClientThread::end);
        threads.forEach(ClientThreads.ClientThread::await);
    }

    @Override
    public void close() {
        clients.forEach(ClientPort::close);
    }
}

package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.AdminPort;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.ClientPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * W3: a producer, and a consumer group whose members join, leave, crash and hang. Another client reads the group's
 * committed offsets.
 *
 * <p>Threading: the churn's thread changes the members; {@link #stop} waits for it before it touches them.
 */
public final class GroupWorkload implements Workload {
    /** Name of the group. */
    public static final String GROUP = "readers";

    private static final double COMMITTED_READS_PER_SECOND = 4;
    private static final Duration STEADY_SESSION = Duration.ofSeconds(45);
    private static final Duration DIRECTED_POLL_INTERVAL_MAX = Duration.ofMinutes(5);

    private final WorkloadContext context;
    private final GroupOptions options;
    private final AppendWorkload writing;
    private final AtomicInteger generations = new AtomicInteger();
    private final Map<PartitionName, Long> readTo = new ConcurrentHashMap<>();
    private final List<Running> members = new ArrayList<>();
    private final List<ClientThreads.ClientThread> threads = new ArrayList<>();
    private final ClientPort adminClient;
    private final SplittableRandom random;
    private final RateLimiter churnPace;
    private int joined;

    private record Running(GroupMember member, ClientThreads.ClientThread thread) {}

    private GroupWorkload(WorkloadContext context, GroupOptions options, double share) {
        this.context = context;
        this.options = options;
        this.writing = AppendWorkload.named(context, "W3", options.topic(), share);
        this.random = context.random("churn");
        this.adminClient = context.connect();
        this.churnPace =
                new RateLimiter(1_000.0 / context.settings().churnInterval().toMillis());
    }

    /** @param share of the records per second that its producer sends */
    public static GroupWorkload start(WorkloadContext context, Topic topic, double share) {
        GroupWorkload workload = begin(context, new GroupOptions(GROUP, topic), share);
        workload.threads.add(context.threads().start("W3-churn", 0, workload::churn));
        return workload;
    }

    /** Starts a group with its topic's name whose members stay, and have sessions as long as Kafka's by default. */
    public static GroupWorkload steady(WorkloadContext context, Topic topic, double share) {
        return begin(context, new GroupOptions(topic.name(), topic, STEADY_SESSION, STEADY_SESSION, false), share);
    }

    /** Starts a group whose members stay until the caller, who also stops it, restarts or kills them. */
    public static GroupWorkload directed(WorkloadContext context, Topic topic, Duration sessionTimeout) {
        return begin(context, new GroupOptions(GROUP, topic, sessionTimeout, DIRECTED_POLL_INTERVAL_MAX, true), 1);
    }

    private static GroupWorkload begin(WorkloadContext context, GroupOptions options, double share) {
        GroupWorkload workload = new GroupWorkload(context, options, share);
        for (int i = 0; i < context.settings().members(); i++) {
            workload.join();
        }
        AdminPort admin = workload.adminClient.admin();
        int process = context.recorder().nextProcess();
        RateLimiter rateLimiter = new RateLimiter(COMMITTED_READS_PER_SECOND);
        workload.threads.add(context.threads()
                .start("W3-committed", process, () -> workload.readCommitted(admin, process, rateLimiter)));
        return workload;
    }

    private synchronized void join() {
        String name = "W3-member-" + ++joined;
        GroupMember member = new GroupMember(context, options, generations, readTo, context.random(name));
        members.add(new Running(member, context.threads().start(name, member.consumer(), member)));
    }

    private void churn() {
        if (!churnPace.awaitDue()) {
            return;
        }
        churnPace.done(1);
        Optional<Running> chosen = one();
        if (chosen.isEmpty()) {
            return; // all hang
        }
        Running one = chosen.get();
        switch (random.nextInt(4)) {
            case 0 -> restart(one);
            case 1 -> kill(one);
            case 2 -> {
                one.member().hangBeforeNextCommit();
                context.recorder().count("member hung", 1);
            }
            default -> {
                if (count() > context.settings().members()) {
                    end(one);
                } else {
                    join();
                }
                context.recorder().count("member joined or left", 1);
            }
        }
    }

    /** Lets the member that has been there longest leave gracefully, and another one join. */
    public void restartOldest() {
        restart(members.get(0));
    }

    /** Lets a member crash, and another one join. */
    public void killOne() {
        kill(one().orElseThrow());
    }

    private void restart(Running one) {
        end(one);
        join();
        context.recorder().count("member left", 1);
    }

    private void kill(Running one) {
        one.thread().end();
        one.member().crash();
        forget(one);
        join();
        context.recorder().count("member crashed", 1);
    }

    /** Counts the partitions that members read now. */
    public synchronized int heldCount() {
        return members.stream().mapToInt(one -> one.member().heldCount()).sum();
    }

    /** Adds up, over all partitions, the offset behind the last record that a member has read. */
    public long progress() {
        return readTo.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Stops the producer and waits for its answers; the members read on. */
    public void stopWriting() {
        writing.stop();
    }

    private synchronized Optional<Running> one() {
        List<Running> awake =
                members.stream().filter(one -> !one.member().hangs()).toList();
        return awake.isEmpty() ? Optional.empty() : Optional.of(awake.get(random.nextInt(awake.size())));
    }

    private synchronized int count() {
        return members.size();
    }

    private synchronized void forget(Running one) {
        members.remove(one);
    }

    private void end(Running one) {
        one.thread().end();
        one.thread().await();
        one.member().leave();
        forget(one);
    }

    private void readCommitted(AdminPort admin, int process, RateLimiter rateLimiter) {
        if (!rateLimiter.awaitDue()) {
            return;
        }
        rateLimiter.done(1);
        List<PartitionName> partitions = options.topic().partitionNames();
        PartitionName partition = partitions.get((int) (context.recorder().nanos() / 1_000 % partitions.size()));
        long startNanos = context.recorder().nanos();
        CallResult<OptionalLong> callResult = admin.committed(options.group(), partition);
        context.recorder().count("committed read", callResult.outcome());
        if (callResult.isOk()) {
            context.recorder()
                    .write(nanos -> new Event.CommittedRead(
                            nanos,
                            startNanos,
                            process,
                            options.group(),
                            partition,
                            callResult.get().orElse(-1)));
        }
    }

    @Override
    public String name() {
        return "W3";
    }

    @Override
    public void stop() {
        writing.stop();
        threads.forEach(ClientThreads.ClientThread::end);
        threads.forEach(ClientThreads.ClientThread::await);
        for (Running one : List.copyOf(members)) {
            end(one);
        }
    }

    @Override
    public void close() {
        for (Running one : List.copyOf(members)) {
            one.thread().end();
            one.member().crash();
        }
        adminClient.close();
        writing.close();
    }
}

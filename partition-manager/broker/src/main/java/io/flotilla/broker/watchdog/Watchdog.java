package io.flotilla.broker.watchdog;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.health.Alarm;
import io.flotilla.broker.health.BrokerHealth;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.background.DaemonThreads;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a broker process that cannot serve and cannot recover, so that the other brokers take over. Start it only in a JVM that
 * belongs to one broker.
 *
 * <p>Threading: runs on its own thread until the broker is stopping.
 */
public final class Watchdog {
    public static final int EXIT_CODE = 10;

    /** The rounds of checks in one timeout. */
    static final int ROUNDS = 15;

    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);
    private static final long TIMEOUT_MILLIS_MIN = 1_000;
    private static final int SLOT_CYCLE_ROUNDS = 5;
    private static final Duration PEER_CLOSE_TIMEOUT = Duration.ofMillis(150);

    private final int self;
    private final long intervalMillis;
    private final BrokerHealth health;
    private final Supplier<MetadataImage> image;
    private final ThreadCheck threads;
    private final List<ListenerCheck> listeners;
    private final HeapCheck heap;
    private final ProcessExit exit = new ProcessExit();

    /** The "Cycles" of ZGC and Shenandoah are concurrent. */
    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> !collector.getName().endsWith("Cycles"))
            .toList();

    /** Logs for the watchdog's thread. It drops lines while the logger blocks. */
    private final ThreadPoolExecutor logging = new ThreadPoolExecutor(
            1,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(ROUNDS),
            DaemonThreads.named("watchdog-log"),
            new ThreadPoolExecutor.DiscardPolicy());

    private volatile List<Alarm> alarms = List.of();
    private int roundsUntilExit;

    private Watchdog(BrokerConfig config, BrokerHealth health, Supplier<MetadataImage> image) {
        this.self = config.nodeId();
        this.intervalMillis =
                Math.max(TIMEOUT_MILLIS_MIN, config.watchdogTimeout().toMillis()) / ROUNDS;
        this.health = health;
        this.image = image;
        this.threads = new ThreadCheck(Duration.ofMillis(intervalMillis));
        this.heap = new HeapCheck(Runtime.getRuntime().maxMemory(), Duration.ofMillis(intervalMillis));
        this.listeners = ListenerCheck.of(config.listeners());
    }

    /**
     * Starts watching a broker that serves, unless {@code watchdog.timeout.ms} is 0.
     *
     * @param image must not block
     */
    public static void start(BrokerConfig config, BrokerHealth health, Supplier<MetadataImage> image) {
        if (!config.watchdogTimeout().isZero()) {
            Watchdog watchdog = new Watchdog(config, health, image);
            watchdog.listeners.forEach(ListenerCheck::check);
            watchdog.logging.prestartCoreThread(); // a limit on threads must not look like a full heap
            health.addAlarms(() -> watchdog.alarms);
            DaemonThreads.named("watchdog").newThread(watchdog::run).start();
        }
    }

    private void run() {
        try {
            while (!health.isStopping()) {
                try {
                    step();
                } catch (OutOfMemoryError full) {
                    exit.halt("the JVM is out of memory");
                } catch (RuntimeException bug) {
                    logging.execute(() -> LOG.error("a check of the watchdog has failed", bug));
                }
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        } finally {
            logging.shutdown();
        }
    }

    private void step() throws InterruptedException {
        roundsUntilExit = Math.max(0, roundsUntilExit - 1);
        if (checkAfter(intervalMillis).isEmpty() || roundsUntilExit > 0) {
            return;
        }
        Optional<Alarm> fatal = checkAfter(ExitPolicy.millisUntilSlot(
                image.get().brokers().keySet(), self, System.currentTimeMillis(), SLOT_CYCLE_ROUNDS * intervalMillis));
        if (fatal.isEmpty() || health.isStopping()) {
            return;
        }
        Set<Integer> running = PeerProbe.running(
                image.get().brokers().values().stream()
                        .filter(broker -> broker.id() != self)
                        .collect(Collectors.toMap(BrokerRegistration::id, BrokerRegistration::raft)),
                PEER_CLOSE_TIMEOUT);
        String reason = fatal.get().message();
        if (ExitPolicy.othersHaveMajority(image.get(), self, running)) {
            exit.halt(reason);
        }
        roundsUntilExit = ROUNDS;
        logging.execute(() -> LOG.error(
                "this broker needs a restart, but keeps running because the others have no majority without it running={} reason={}",
                running,
                reason));
    }

    /** Waits, runs one round, and returns an alarm that requires a restart. */
    private Optional<Alarm> checkAfter(long delayMillis) throws InterruptedException {
        long startNanos = System.nanoTime();
        long pausedBefore = pausedMillis();
        TimeUnit.MILLISECONDS.sleep(delayMillis);
        List<Symptom> found = new ArrayList<>();
        if (isDiskStallHandled()) {
            threads.reset();
            listeners.forEach(ListenerCheck::reset);
        } else {
            found.addAll(threads.check(ManagementFactory.getThreadMXBean().getAllThreadIds()));
            listeners.forEach(listener -> found.addAll(listener.check()));
        }
        Runtime runtime = Runtime.getRuntime();
        found.addAll(heap.check(
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos),
                pausedMillis() - pausedBefore,
                runtime.totalMemory() - runtime.freeMemory()));
        found.sort(Comparator.comparing(symptom -> !symptom.fatal()));
        publish(found.stream().map(Symptom::alarm).toList());
        return found.stream().filter(Symptom::fatal).map(Symptom::alarm).findFirst();
    }

    /** A broker that has detected a stall closes its Kafka ports on purpose, and recovers with its disk. */
    private boolean isDiskStallHandled() {
        return health.alarms().stream()
                .anyMatch(alarm -> alarm.kind() == Alarm.Kind.DISK_STALLED && !alarms.contains(alarm));
    }

    private long pausedMillis() {
        return collectors.stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    private void publish(List<Alarm> next) {
        boolean changed = !kinds(next).equals(kinds(alarms));
        alarms = next;
        if (changed) {
            logging.execute(() -> LOG.warn(
                    "the watchdog's alarms have changed alarms={}",
                    next.stream().map(Alarm::message).toList()));
        }
    }

    private static List<Alarm.Kind> kinds(List<Alarm> alarms) {
        return alarms.stream().map(Alarm::kind).toList();
    }
}

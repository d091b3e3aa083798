package io.flotilla.chaos.inject.helper;

import io.flotilla.chaos.fault.BrokerPool;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.inject.JvmFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the command of a {@link JvmFault} inside a broker. A process gets at most one command, and nothing is undone.
 *
 * <p>Threading: safe. A thread of its own waits for the command.
 */
public class JvmFaultHelper extends CountingHelper {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** How long a pool has to start a task of its own before it is given an empty one. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Small enough to leave no gaps in the regions of a heap. */
    private static final int BALLAST_BYTES = 4 << 10;

    private static final Set<ThreadPoolExecutor> EXECUTORS = weakSet();
    private static final Set<NetworkChannel> CHANNELS = weakSet();
    private static final AtomicReference<@Nullable BrokerPool> POOL_TO_BLOCK = new AtomicReference<>();
    private static final Queue<byte[]> BALLAST = new ConcurrentLinkedQueue<>();

    static {
        Thread thread = new Thread(JvmFaultHelper::awaitCommand, "jvm-fault");
        thread.setDaemon(true);
        thread.start();
    }

    private static <T> Set<T> weakSet() {
        return Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    }

    public void created(ThreadPoolExecutor executor) {
        EXECUTORS.add(executor);
    }

    /** Takes a listening or an accepted channel, or null if none was accepted. */
    public void opened(@Nullable Object channel) {
        if (channel instanceof NetworkChannel open) {
            CHANNELS.add(open);
        }
    }

    /** The worker pool's threads pass here too, but before they have taken a task. */
    public void beforeTask() {
        BrokerPool pool = POOL_TO_BLOCK.get();
        if (pool != null
                && pool != BrokerPool.RAFT_TASKS
                && Thread.currentThread().getName().matches(pool.threadNames())) {
            blockIfFirst(pool);
        }
    }

    public void beforeWorkerPoolTask() {
        blockIfFirst(BrokerPool.RAFT_TASKS);
    }

    private void blockIfFirst(BrokerPool pool) {
        if (POOL_TO_BLOCK.compareAndSet(pool, null)) {
            hit(JvmFault.HIT);
            new Semaphore(0).acquireUninterruptibly();
        }
    }

    private static void awaitCommand() {
        Path file = JvmFault.commandFile(
                Path.of(System.getProperty(HitCounter.DIRECTORY_PROPERTY, "")),
                ProcessHandle.current().pid());
        while (!Files.exists(file)) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        try {
            String[] words = Files.readString(file).split(" ", 2);
            switch (FaultId.valueOf(words[0])) {
                case STUCK_THREAD -> blockThread(BrokerPool.valueOf(words[1]));
                case FULL_HEAP -> fillHeap(Long.parseLong(words[1]));
                case DEAD_LISTENER -> closeListener(Integer.parseInt(words[1]));
                default -> throw new IllegalArgumentException(file + " has the unknown command " + words[0]);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void blockThread(BrokerPool pool) {
        POOL_TO_BLOCK.set(pool);
        LockSupport.parkNanos(IDLE_NANOS);
        Runnable nothing = () -> {};
        for (ThreadPoolExecutor executor : List.copyOf(EXECUTORS)) {
            if (POOL_TO_BLOCK.get() != null
                    && !executor.isShutdown()
                    && executor.getThreadFactory().newThread(nothing).getName().matches(pool.threadNames())) {
                executor.execute(nothing);
            }
        }
    }

    /** Approaches the limit in halves, since the free space is known only after a collection. */
    private static void fillHeap(long leaveBytes) {
        HitCounter hits = HitCounter.of(JvmFault.HIT);
        Runtime runtime = Runtime.getRuntime();
        long excessBytes;
        do {
            System.gc();
            excessBytes = runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory() - leaveBytes;
            if (excessBytes < runtime.maxMemory() / 10) { // the last steps may end the process
                hits.increment();
            }
            for (long added = 0; added < excessBytes / 2; added += BALLAST_BYTES) {
                BALLAST.add(new byte[BALLAST_BYTES]);
            }
        } while (excessBytes > leaveBytes / 4);
    }

    /** Closes the listening socket first, so that the clients of its connections cannot reconnect. */
    private static void closeListener(int port) throws IOException {
        for (NetworkChannel channel : List.copyOf(CHANNELS)) {
            if (channel instanceof ServerSocketChannel listener
                    && listener.isOpen()
                    && listener.socket().getLocalPort() == port) {
                listener.close();
                HitCounter.of(JvmFault.HIT).increment();
            }
        }
        for (NetworkChannel channel : List.copyOf(CHANNELS)) {
            if (channel instanceof SocketChannel connection
                    && connection.socket().getLocalPort() == port) {
                try {
                    connection.shutdownInput().shutdownOutput();
                } catch (IOException alreadyClosed) {
                    // That is the intended state.
                }
            }
        }
    }
}

package io.flotilla.broker.watchdog;

import io.flotilla.broker.BrokerMain;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;

/** A broker process that breaks itself when its standard input names a fault. */
final class BreakableBroker {
    private static final List<byte[]> BALLAST = new ArrayList<>();

    enum Fault {
        STUCK_THREAD,
        FULL_HEAP
    }

    private BreakableBroker() {}

    public static void main(String[] arguments) throws IOException {
        new Thread(() -> BrokerMain.main(arguments)).start();
        Fault fault = Fault.valueOf(new String(System.in.readAllBytes(), StandardCharsets.UTF_8));
        if (fault == Fault.STUCK_THREAD) {
            ForkJoinPool.commonPool().execute(BreakableBroker::blockTheLogger);
        } else {
            exhaustTheHeap();
        }
    }

    private static void blockTheLogger() {
        synchronized (System.out) {
            synchronized (System.err) {
                new CompletableFuture<>().join();
            }
        }
    }

    /** Collects explicitly and leaves some space, so that no OutOfMemoryError ends the process first. */
    private static void exhaustTheHeap() {
        Runtime runtime = Runtime.getRuntime();
        while (true) {
            System.gc();
            long missing = runtime.maxMemory() * 9 / 10 - (runtime.totalMemory() - runtime.freeMemory());
            for (; missing > 0; missing -= 1_100) {
                BALLAST.add(new byte[1_024]);
            }
        }
    }
}

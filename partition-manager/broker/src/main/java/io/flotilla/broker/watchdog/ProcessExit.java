package io.flotilla.broker.watchdog;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicReference;

/** Ends the process with a thread dump on stderr, even if stderr blocks or the heap is full. */
final class ProcessExit {
    private static final long PRINT_MILLIS_MAX = 1_000;
    private static final int RESERVE_BYTES = 2 << 20;

    /** Released so that the dump has heap. */
    private final AtomicReference<byte[]> reserve = new AtomicReference<>(new byte[RESERVE_BYTES]);

    /** Not {@code System.err}, whose lock a stuck thread may hold. */
    private final PrintStream err =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

    private final Thread printer = new Thread(this::print, "watchdog-dump");
    private volatile String reason = "";

    void halt(String why) throws InterruptedException {
        try {
            reason = why;
            reserve.set(null);
            printer.start();
            printer.join(PRINT_MILLIS_MAX);
        } finally {
            Runtime.getRuntime().halt(Watchdog.EXIT_CODE);
        }
    }

    private void print() {
        String headline = "error: the watchdog stops the broker: ".concat(reason);
        err.println(headline);
        for (ThreadInfo thread : ManagementFactory.getThreadMXBean().dumpAllThreads(false, false)) {
            StringBuilder text = new StringBuilder("\"")
                    .append(thread.getThreadName())
                    .append("\" ")
                    .append(thread.getThreadState());
            if (thread.getLockOwnerName() != null) {
                text.append(" on ")
                        .append(thread.getLockName())
                        .append(" owned by ")
                        .append(thread.getLockOwnerName());
            }
            for (StackTraceElement frame : thread.getStackTrace()) {
                text.append("\n\tat ").append(frame);
            }
            err.println(text);
        }
        err.println(headline); // again, for those who read only the end of the log
    }
}

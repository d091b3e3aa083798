package io.flotilla.broker.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.flotilla.raftlog.background.DaemonThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/**
 * Keeps a log on a stalled disk from blocking every thread that logs, including the event loops that must close connections.
 *
 * <p>Unlike with Logback's {@code AsyncAppender}, a caller normally waits until its event is written, so a process that halts
 * does not lose its last lines. Once a wait has timed out, nobody waits until that event is written. Events that do not fit
 * in the queue meanwhile are dropped and counted.
 *
 * <p>Nobody waits for the replicas' events below WARN while the writer keeps up. One thread logs every change of leadership, and
 * two context switches for each would delay a failover.
 *
 * <p>Threading: thread-safe; one thread of its own writes.
 */
public final class NonBlockingAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    static final int QUEUED_MAX = 4096;
    private static final int UNAWAITED_MAX = 64;

    private static final String REPLICA_LOGGERS = "io.flotilla.raftlog.";
    private static final long WAIT_MILLIS_MAX = 250;

    private final Logger logger;
    private final Appender<ILoggingEvent> target;
    private final AtomicLong dropped = new AtomicLong();
    private final ThreadPoolExecutor writer = new ThreadPoolExecutor(
            1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(QUEUED_MAX), DaemonThreads.named("log-writer"));

    private volatile CountDownLatch overdue = new CountDownLatch(0);

    private NonBlockingAppender(Logger logger, Appender<ILoggingEvent> target) {
        this.logger = logger;
        this.target = target;
    }

    /** Wraps every appender of this process. */
    public static void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.getLoggerList().forEach(NonBlockingAppender::install);
        }
    }

    static void install(Logger logger) {
        List<Appender<ILoggingEvent>> targets = new ArrayList<>();
        logger.iteratorForAppenders().forEachRemaining(targets::add);
        for (Appender<ILoggingEvent> target : targets) {
            NonBlockingAppender wrapper = new NonBlockingAppender(logger, target);
            wrapper.setContext(logger.getLoggerContext());
            wrapper.start();
            logger.detachAppender(target);
            logger.addAppender(wrapper);
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.prepareForDeferredProcessing();
        CountDownLatch written = new CountDownLatch(1);
        try {
            writer.execute(() -> write(event, written));
            if (overdue.getCount() == 0
                    && isAwaited(
                            event.getLevel(),
                            event.getLoggerName(),
                            writer.getQueue().size())
                    && !written.await(WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
                overdue = written;
            }
        } catch (RejectedExecutionException full) {
            dropped.incrementAndGet();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    static boolean isAwaited(Level level, String loggerName, int queued) {
        return level.isGreaterOrEqual(Level.WARN) || !loggerName.startsWith(REPLICA_LOGGERS) || queued > UNAWAITED_MAX;
    }

    private void write(ILoggingEvent event, CountDownLatch written) {
        try {
            target.doAppend(event);
        } finally {
            written.countDown();
        }
        long count = dropped.getAndSet(0);
        if (count > 0) {
            String message = "dropped log lines, because the log could not be written count=" + count;
            target.doAppend(new LoggingEvent(Logger.FQCN, logger, Level.WARN, message, null, null));
        }
    }

    @Override
    public void stop() {
        super.stop();
        writer.shutdown();
        target.stop();
    }
}

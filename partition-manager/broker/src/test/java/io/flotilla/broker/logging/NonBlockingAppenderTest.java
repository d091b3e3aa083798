package io.flotilla.broker.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NonBlockingAppenderTest {
    @ParameterizedTest
    @CsvSource({
        "INFO, io.flotilla.raftlog.raft.ratis.LeadershipTracker, 64, false",
        "INFO, io.flotilla.raftlog.raft.ratis.LeadershipTracker, 640, true",
        "WARN, io.flotilla.raftlog.raft.ratis.LeadershipTracker, 0, true",
        "INFO, flotilla.audit, 0, true"
    })
    void shouldWaitForAllButAFewRoutineLinesOfReplicas(String level, String logger, int queued, boolean awaited) {
        assertThat(NonBlockingAppender.isAwaited(Level.valueOf(level), logger, queued))
                .isEqualTo(awaited);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldDropAndCountWhatDoesNotFitWhileTheLogIsStalled() throws InterruptedException {
        CompletableFuture<Void> thawed = new CompletableFuture<>();
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        AppenderBase<ILoggingEvent> file = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                thawed.join();
                lines.add(event.getFormattedMessage());
            }
        };
        file.start();
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        Logger logger = context.getLogger("stalled");
        logger.addAppender(file);
        NonBlockingAppender.install(logger);

        for (int line = 0; line <= 10 * NonBlockingAppender.QUEUED_MAX; line++) {
            logger.info("line {}", line);
        }
        thawed.complete(null);

        assertThat(lines.take()).isEqualTo("line 0");
        assertThat(lines.take()).endsWith("count=" + 9 * NonBlockingAppender.QUEUED_MAX);
        for (int line = 1; line <= NonBlockingAppender.QUEUED_MAX; line++) {
            assertThat(lines.take()).isEqualTo("line " + line);
        }
        context.stop();
    }
}

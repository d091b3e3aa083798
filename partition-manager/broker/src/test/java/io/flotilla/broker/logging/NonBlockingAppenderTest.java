package io.flotilla.broker.logging;

import static org.assertj.core.api.Assertions.assertThat;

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

class NonBlockingAppenderTest {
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

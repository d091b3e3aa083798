package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RefusalLogTest {
    @Test
    void shouldLogTwentyOfTenTimesAsManyReasons() {
        Logger logger = (Logger) LoggerFactory.getLogger(RefusalLog.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setAdditive(false);
        try {
            RefusalLog log = new RefusalLog();
            IntStream.range(0, 200).forEach(number -> log.refused("host-" + number, "a reason"));

            assertThat(lines.list).hasSize(20);
        } finally {
            logger.detachAppender(lines);
            logger.setAdditive(true);
        }
    }
}

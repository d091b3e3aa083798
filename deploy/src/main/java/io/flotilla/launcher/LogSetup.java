package io.flotilla.launcher;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.flotilla.broker.logging.AbsentPeerFilter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/**
 * Configures Logback in code, because parsing XML would take a third of a short command's startup time. Logs go to
 * stderr, at the command's default level or the level in {@code FLOTILLA_LOG_LEVEL}.
 * {@code -Dlogback.configurationFile=…} overrides this configuration.
 *
 * <p>{@code FLOTILLA_LOG_LEVEL} is a level, or levels by logger: {@code info,org.apache.ratis=debug}.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_HIGH_PRIORITY)
public final class LogSetup extends ContextAwareBase implements Configurator {
    static final String LEVELS_VARIABLE = "FLOTILLA_LOG_LEVEL";
    /**
     * The system property that holds the command's default level. It is a property because Logback instantiates this
     * class.
     */
    static final String DEFAULT_LEVEL_PROPERTY = "flotilla.log.level";

    private static final String CONFIGURATION_FILE_PROPERTY = "logback.configurationFile";
    private static final String LINE = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX,UTC} %-5level [%thread] %logger{24} %msg%n";

    /** Libraries that log internal details at INFO. */
    private static final Map<String, Level> QUIETER = Map.of(
            "org.apache.ratis",
            Level.WARN,
            "org.apache.kafka",
            Level.ERROR, // it warns of every attempt to connect
            "org.apache.kafka.clients.NetworkClient",
            Level.OFF, // it also throws what it logs
            "org.apache.kafka.clients.consumer.internals.CompletedFetch",
            Level.OFF, // the same, at the end of each large poll of a mirror
            "io.grpc",
            Level.WARN,
            "io.netty",
            Level.WARN);

    /**
     * Below INFO these loggers print request headers and bytes, including passwords, so their level cannot be lowered.
     */
    private static final List<String> FRAME_LOGGERS =
            List.of("io.grpc.netty.NettyServerHandler", "io.grpc.netty.NettyClientHandler");

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (System.getProperty(CONFIGURATION_FILE_PROPERTY) != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setPattern(LINE);
        encoder.start();
        ConsoleAppender<ILoggingEvent> stderr = new ConsoleAppender<>();
        stderr.setContext(context);
        stderr.setTarget("System.err");
        stderr.setEncoder(encoder);
        AbsentPeerFilter filter = new AbsentPeerFilter();
        filter.start();
        stderr.addFilter(filter);
        stderr.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(stderr);
        QUIETER.forEach((logger, level) -> context.getLogger(logger).setLevel(level));
        String variable = System.getenv(LEVELS_VARIABLE);
        applyLevels(context, System.getProperty(DEFAULT_LEVEL_PROPERTY, "info"));
        applyLevels(context, variable == null ? "" : variable);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /**
     * Applies a comma-separated list whose entries are a level or {@code logger=level}. An invalid level is reported
     * and ignored.
     */
    static void applyLevels(LoggerContext context, String levels) {
        for (String part : levels.split(",")) {
            if (part.isBlank()) {
                continue;
            }
            int equals = part.indexOf('=');
            String logger = equals < 0
                    ? Logger.ROOT_LOGGER_NAME
                    : part.substring(0, equals).strip();
            String name = part.substring(equals + 1).strip();
            Level level = Level.toLevel(name, null);
            if (level == null) {
                context.getLogger(LogSetup.class)
                        .warn("{} has no level '{}'; use error, warn, info, debug or trace", LEVELS_VARIABLE, name);
            } else {
                context.getLogger(logger).setLevel(level);
            }
        }
        FRAME_LOGGERS.forEach(logger -> context.getLogger(logger).setLevel(Level.WARN));
    }
}

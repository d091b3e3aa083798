package io.flotilla.broker.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;

/**
 * Shows and changes the log levels of this process. As in Kafka, a change lasts until the process ends, and only a logger
 * that exists can be changed.
 *
 * <p>Threading: thread-safe.
 */
public final class LogLevels {
    private static final org.slf4j.Logger LOG = LoggerFactory.getLogger(LogLevels.class);

    private static final String ROOT = "root";

    /** Kafka's levels. Logback has nothing above ERROR, so FATAL means ERROR. */
    private static final List<String> LEVELS = List.of("FATAL", "ERROR", "WARN", "INFO", "DEBUG", "TRACE");

    /** These libraries log signed requests and session tokens, so they stay off and are not shown. */
    private static final List<String> SILENCED = List.of("org.apache.hc", "software.amazon.awssdk");

    private LogLevels() {}

    /** Returns the level in force of every logger, by name. */
    public static SortedMap<String, String> all() {
        SortedMap<String, String> levels = new TreeMap<>();
        for (Logger logger : context().getLoggerList().stream()
                .filter(each -> !isSilenced(each))
                .toList()) {
            levels.put(
                    isRoot(logger) ? ROOT : logger.getName(),
                    logger.getEffectiveLevel().toString());
        }
        return levels;
    }

    /**
     * Changes all the given loggers, or none.
     *
     * @param reset the loggers that take their parent's level again
     * @param validateOnly whether to change nothing
     * @throws Refused INVALID_CONFIG for an unknown logger or level; INVALID_REQUEST for a reset of the root logger
     */
    public static void alter(Map<String, String> set, Collection<String> reset, boolean validateOnly) {
        Map<Logger, Level> levels = new HashMap<>();
        set.forEach((name, level) -> levels.put(find(name), levelOf(name, level)));
        List<Logger> inheriting = reset.stream().map(LogLevels::find).toList();
        if (inheriting.stream().anyMatch(LogLevels::isRoot)) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "the logger " + ROOT + " has no parent to take a level from; set its level");
        }
        if (!validateOnly && !(set.isEmpty() && reset.isEmpty())) {
            LOG.warn("changing log levels set={} reset={}", set, reset);
            inheriting.forEach(logger -> logger.setLevel(null));
            levels.forEach(Logger::setLevel);
        }
    }

    private static boolean isSilenced(Logger logger) {
        return SILENCED.stream().anyMatch(logger.getName()::startsWith);
    }

    private static boolean isRoot(Logger logger) {
        return logger.getName().equals(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }

    private static Logger find(String name) {
        Logger logger = context().exists(name.equals(ROOT) ? org.slf4j.Logger.ROOT_LOGGER_NAME : name);
        if (logger == null || isSilenced(logger)) {
            throw new Refused(
                    ErrorCode.INVALID_CONFIG,
                    "logger '" + name + "' does not exist; name " + ROOT
                            + ", or a package or class such as io.flotilla.broker",
                    Map.of("config", name));
        }
        return logger;
    }

    private static Level levelOf(String logger, String level) {
        if (!LEVELS.contains(level)) {
            throw new Refused(
                    ErrorCode.INVALID_CONFIG,
                    "logger '" + logger + "' cannot have the level '" + level + "'; choose one of "
                            + String.join(", ", LEVELS),
                    Map.of("config", logger, "value", level));
        }
        return Level.toLevel(level, Level.ERROR);
    }

    private static LoggerContext context() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
            return logback;
        }
        throw new Refused(
                ErrorCode.INVALID_REQUEST,
                "this process does not log through Logback; configure the logger that it uses");
    }
}

package io.flotilla.broker.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Drops the log events that Ratis repeats for every request to or from a peer that is down or still opening its groups, thousands
 * a minute, and the error with which it reports the end of every catch-up from files. The broker logs the change of state itself.
 * All other events of Ratis pass, in particular its other errors.
 */
public final class AbsentPeerFilter extends Filter<ILoggingEvent> {
    private static final String LIBRARY = "org.apache.ratis.";
    private static final String TRANSPORT = "org.apache.ratis.grpc.server.";
    private static final String STILL_OPENING = "org.apache.ratis.protocol.exceptions.ServerNotReadyException";
    private static final String FETCH_ENDED = "{}: Failed to notify StateMachine to InstallSnapshot. Exception: {}";

    @Override
    public FilterReply decide(ILoggingEvent event) {
        String logger = event.getLoggerName();
        if (!logger.startsWith(LIBRARY)) {
            return FilterReply.NEUTRAL;
        }
        boolean aboutConnection =
                logger.startsWith(TRANSPORT) && !event.getLevel().isGreaterOrEqual(Level.ERROR);
        return aboutConnection || isStillOpening(event) || FETCH_ENDED.equals(event.getMessage())
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }

    private static boolean isStillOpening(ILoggingEvent event) {
        for (IThrowableProxy thrown = event.getThrowableProxy(); thrown != null; thrown = thrown.getCause()) {
            if (thrown.getClassName().equals(STILL_OPENING)) {
                return true;
            }
        }
        return false;
    }
}

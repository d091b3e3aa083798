package org.apache.ratis.server.impl;

/** An appender whose follower can be monitored by the heartbeats between hosts. */
public interface MonitoredAppender {
    /** Returns whether the follower responds, and {@link RatisInternals#wakeLeader} is called when it stops to. */
    boolean isMonitored();
}

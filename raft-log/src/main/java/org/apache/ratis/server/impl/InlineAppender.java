package org.apache.ratis.server.impl;

/** An appender that can send on the thread that proposes, which saves waking another one. */
public interface InlineAppender {
    /** Sends a new entry now if the follower needs no earlier one, and otherwise later. The caller holds no lock. */
    void appended(long index);
}

/**
 * Network fault injection for clusters that run inside a test. A {@link io.flotilla.raftlog.link.LinkObserver} is
 * notified of every connection and can hold or reset it. Without an observer, no connection has a handler from this
 * package.
 */
@NullMarked
package io.flotilla.raftlog.link;

import org.jspecify.annotations.NullMarked;

/**
 * Control over connections, to isolate a broker whose disk is stalled and to inject faults in tests.
 * A {@link io.flotilla.raftlog.link.LinkObserver} is
 * notified of every connection and can hold or reset it. Without an observer, no connection has a handler from this
 * package.
 */
@NullMarked
package io.flotilla.raftlog.link;

import org.jspecify.annotations.NullMarked;

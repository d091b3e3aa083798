/** The call by which a broker asks the leader of a Raft group to add or remove its peer. */
@NullMarked
package io.flotilla.broker.peer.membership;

import org.jspecify.annotations.NullMarked;

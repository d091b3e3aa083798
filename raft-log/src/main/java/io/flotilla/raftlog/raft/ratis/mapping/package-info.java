/**
 * Maps Flotilla's types to Ratis's and back: settings in {@link io.flotilla.raftlog.raft.ratis.mapping.RatisProfile},
 * peers in {@link io.flotilla.raftlog.raft.ratis.mapping.RatisPeers}, and errors in
 * {@link io.flotilla.raftlog.raft.ratis.mapping.RatisErrors}. The functions have no state.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.mapping;

import org.jspecify.annotations.NullMarked;

/**
 * Flotilla's classes that need package-private access to Ratis.
 *
 * <p>Ratis gives every member its own threads. The module {@code ratis-server} relocates those classes to
 * {@code Applier}, {@code ElectionTimer} and {@code LeaderEvents}, which run as serial tasks on a pool that all members
 * share (ADR 0021). Ratis's bytecode calls their constructors and methods by name, so those names must not change. They
 * find the pool in {@link org.apache.ratis.server.impl.HostProperties}. The rest of Flotilla uses Ratis's internals
 * only through {@link org.apache.ratis.server.impl.RatisInternals}.
 *
 * <p>Votes, terms, the AppendEntries consistency check, the commit rule and membership changes remain Ratis's.
 */
@NullMarked
package org.apache.ratis.server.impl;

import org.jspecify.annotations.NullMarked;

/**
 * The suite {@code failover} measures how long partitions are unavailable to a client when their leader's broker fails
 * or transfers its leaderships ({@code LeaderFault}). It then checks that every acknowledged record is still there
 * ({@code FailoverHistory}).
 */
@NullMarked
package io.flotilla.suite.failover;

import org.jspecify.annotations.NullMarked;

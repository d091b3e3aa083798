/**
 * Port allocation for clusters that a process starts, in its own JVM or as child processes. A production broker takes its ports
 * from its configuration.
 */
@NullMarked
package io.flotilla.broker.ports;

import org.jspecify.annotations.NullMarked;

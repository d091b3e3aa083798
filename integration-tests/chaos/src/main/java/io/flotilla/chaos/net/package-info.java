/**
 * Network faults. Directed {@linkplain io.flotilla.chaos.net.Links links} between brokers, and between clients and
 * brokers, can be cut, reset, delayed, throttled and corrupted. On loopback, which needs no root, every link goes
 * through a {@linkplain io.flotilla.chaos.net.LinkProxies proxy}. In network namespaces the kernel's packet filter does
 * it.
 */
@NullMarked
package io.flotilla.chaos.net;

import org.jspecify.annotations.NullMarked;

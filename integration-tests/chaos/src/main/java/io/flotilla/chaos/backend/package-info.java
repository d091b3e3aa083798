/**
 * The backends that provide a cluster under test: processes on loopback, processes in network namespaces with their own
 * file systems, or an operator's remote cluster.
 */
@NullMarked
package io.flotilla.chaos.backend;

import org.jspecify.annotations.NullMarked;

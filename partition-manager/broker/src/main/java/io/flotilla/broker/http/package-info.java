/**
 * The HTTP and HTTPS listeners for metrics and health checks. They use the JDK's server with few threads and short timeouts,
 * because they serve only a few monitoring systems that poll every few seconds.
 */
@NullMarked
package io.flotilla.broker.http;

import org.jspecify.annotations.NullMarked;

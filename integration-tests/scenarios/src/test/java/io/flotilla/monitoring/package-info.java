/** Tests of the documented monitoring against a real Prometheus. */
@NullMarked
package io.flotilla.monitoring;

import org.jspecify.annotations.NullMarked;

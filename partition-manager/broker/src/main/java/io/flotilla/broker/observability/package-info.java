/** The HTTP pages for metrics and health, and the collectors and checks that components add to them. */
@NullMarked
package io.flotilla.broker.observability;

import org.jspecify.annotations.NullMarked;

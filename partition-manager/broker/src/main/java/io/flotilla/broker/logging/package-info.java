/** A broker's log levels, the filter that keeps its log readable, and the appender that keeps it from blocking. */
@NullMarked
package io.flotilla.broker.logging;

import org.jspecify.annotations.NullMarked;

/**
 * The watchdog of a broker process. {@link io.flotilla.broker.watchdog.Watchdog} runs {@code ThreadCheck}, {@code HeapCheck} and
 * {@code ListenerCheck}, raises their alarms, and ends the process if {@code ExitPolicy} allows it. {@code ThreadRules} says which
 * threads are essential and which waits are expected.
 *
 * <p>The checks count rounds instead of time, so a pause of the process counts for nothing. They are confined to the watchdog's
 * thread, which uses neither the disk, the logger nor a lock of another component.
 */
@NullMarked
package io.flotilla.broker.watchdog;

import org.jspecify.annotations.NullMarked;

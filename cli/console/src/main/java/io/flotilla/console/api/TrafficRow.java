package io.flotilla.console.api;

import io.flotilla.console.monitor.Traffic;
import java.util.OptionalDouble;

/** Traffic per second, and the latency of appends. */
record TrafficRow(double bytesIn, double recordsIn, double bytesOut, OptionalDouble latencyP99Millis) {
    static TrafficRow of(Traffic traffic) {
        return new TrafficRow(traffic.bytesIn(), traffic.recordsIn(), traffic.bytesOut(), traffic.latencyMillis(0.99));
    }
}

package io.flotilla.client;

import java.util.List;

/**
 * A broker's status and its alarms, from one response.
 *
 * @param status may lack the replicas and the statistics if an alarm is critical
 * @param alarms always empty from brokers of 0.3.0 and older
 */
public record BrokerReport(BrokerStatus status, List<BrokerAlarm> alarms) {
    public BrokerReport {
        alarms = List.copyOf(alarms);
    }
}

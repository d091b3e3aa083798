package io.flotilla.client;

/**
 * A problem that a broker has detected in itself. It ends when its cause does.
 *
 * @param kind for example {@code disk_stalled} or {@code thread_stuck}; later releases may add kinds
 * @param message what the broker has observed
 * @param critical whether the broker cannot serve clients
 */
public record BrokerAlarm(String kind, String message, boolean critical) {}

package io.flotilla.broker.watchdog;

import io.flotilla.broker.health.Alarm;

/**
 * What a check has found.
 *
 * @param fatal whether requests are affected and only a restart helps
 */
record Symptom(Alarm alarm, boolean fatal) {}

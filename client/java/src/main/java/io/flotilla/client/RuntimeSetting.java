package io.flotilla.client;

import java.util.OptionalInt;

/**
 * A setting that was changed while the cluster runs.
 *
 * @param brokerId empty for a setting of the whole cluster
 * @param value a number is in the unit that the name ends in
 */
public record RuntimeSetting(OptionalInt brokerId, String name, String value) {}

/**
 * {@code flotilla doctor}. {@link io.flotilla.cli.doctor.ClusterSampler} makes the requests, for the console too, and the rules are
 * in {@code io.flotilla.cli.diagnosis}.
 */
@NullMarked
package io.flotilla.cli.doctor;

import org.jspecify.annotations.NullMarked;

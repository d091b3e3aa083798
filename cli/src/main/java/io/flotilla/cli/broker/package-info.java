/**
 * {@code flotilla broker}: lists, describes, drains and decommissions brokers. The launcher adds {@code broker start},
 * which belongs to the broker module.
 */
@NullMarked
package io.flotilla.cli.broker;

import org.jspecify.annotations.NullMarked;

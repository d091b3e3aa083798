/**
 * The admin clients. Internal.
 *
 * <p>{@link io.flotilla.client.admin.FlotillaAdmin} and {@link io.flotilla.client.admin.FlotillaAccessAdmin} make
 * blocking unary calls to any broker, or through {@link io.flotilla.client.admin.LeaderCalls} to a partition's leader.
 * The {@code Wire} classes convert the messages.
 */
@NullMarked
package io.flotilla.client.admin;

import org.jspecify.annotations.NullMarked;

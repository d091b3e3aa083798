/**
 * The Kafka APIs that list, describe and delete classic and server-assigned groups, with one handler for each.
 * {@link io.flotilla.broker.kafka.group.admin.GroupReader} reads the groups for them.
 */
@NullMarked
package io.flotilla.broker.kafka.group.admin;

import org.jspecify.annotations.NullMarked;

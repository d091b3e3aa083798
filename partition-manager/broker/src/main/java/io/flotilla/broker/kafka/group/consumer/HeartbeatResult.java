package io.flotilla.broker.kafka.group.consumer;

import io.flotilla.metadata.group.GroupMember;
import java.time.Duration;

/**
 * The result of a heartbeat.
 *
 * @param member its current state
 * @param includesAssignment whether the response must contain its partitions
 * @param heartbeatInterval when to send the next heartbeat
 */
record HeartbeatResult(GroupMember member, boolean includesAssignment, Duration heartbeatInterval) {}

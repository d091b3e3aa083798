/**
 * The gRPC services for operators: topics, the cluster, partitions, long-running operations and access control. Each endpoint
 * converts a request to a metadata command ({@code TopicChanges}, {@code ControlRequests}) and the result to a description.
 */
@NullMarked
package io.flotilla.broker.grpc.admin;

import org.jspecify.annotations.NullMarked;

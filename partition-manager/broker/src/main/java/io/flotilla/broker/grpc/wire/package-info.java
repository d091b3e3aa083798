/**
 * The conversions that all gRPC services share: ids, times, ACLs and quotas to and from their messages, and failures to
 * {@code google.rpc.Status}.
 */
@NullMarked
package io.flotilla.broker.grpc.wire;

import org.jspecify.annotations.NullMarked;

/**
 * Authentication and authorization of gRPC calls.
 *
 * <p>{@code OptionalTlsNegotiator} accepts TLS and plain text, and {@code PreLoginReadLimit} bounds what an anonymous connection
 * can send. {@code AuthenticationInterceptor} identifies the caller of each call and attaches a
 * {@link io.flotilla.broker.grpc.auth.CallAuthorizer}. {@code RequiredPermissions} lists what each method requires, and
 * {@code PermissionTable} enforces that. A method without an entry is not served.
 */
@NullMarked
package io.flotilla.broker.grpc.auth;

import org.jspecify.annotations.NullMarked;

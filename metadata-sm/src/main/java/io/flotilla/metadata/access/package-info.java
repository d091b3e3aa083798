/**
 * Users, ACLs and quotas, shared by both protocols.
 *
 * <p>{@link io.flotilla.metadata.access.Access} is the part of the image that holds them. A
 * {@link io.flotilla.metadata.access.User} has SCRAM credentials, never the password.
 * {@link io.flotilla.metadata.access.AclAuthorizer} decides as Kafka's {@code StandardAuthorizer} does, and
 * {@link io.flotilla.metadata.access.Quotas} follows Kafka's precedence. An
 * {@link io.flotilla.metadata.access.AccessChange} requests a change, which {@code AccessRules} in {@code core}
 * validates and applies. The encoded form is {@code access.proto}.
 *
 * <p>Threading: every value here is immutable.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.metadata.access;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

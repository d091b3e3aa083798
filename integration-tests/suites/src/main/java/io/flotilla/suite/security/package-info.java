/**
 * The suite {@code security} tests TLS, authentication, ACLs and quotas on broker processes. Each part has its own
 * {@code SecuredCluster}, whose files {@code SecretScanner} searches afterward. A failed check throws an
 * {@code IllegalStateException}, which ends that part.
 */
@NullMarked
package io.flotilla.suite.security;

import org.jspecify.annotations.NullMarked;

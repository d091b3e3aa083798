/**
 * {@code flotilla acl}: grants, revokes, lists and checks ACLs, which the client API calls access rules.
 * {@link io.flotilla.cli.acl.AclOptions} expands shorthands such as {@code --produce} into Kafka's operations and
 * resources.
 */
@NullMarked
package io.flotilla.cli.acl;

import org.jspecify.annotations.NullMarked;

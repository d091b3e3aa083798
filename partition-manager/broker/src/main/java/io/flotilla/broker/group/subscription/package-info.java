/** The topics to which a member of a server-assigned group subscribes, by name or by an RE2 pattern of bounded cost. */
@NullMarked
package io.flotilla.broker.group.subscription;

import org.jspecify.annotations.NullMarked;

/**
 * Profiles: small files with a cluster's address and credentials, which the command line and the Python SDK read too.
 * {@link io.flotilla.client.profile.Profile} merges the file, the environment and arguments. Applications need only
 * {@link io.flotilla.client.ClientSettings#profile}.
 */
@NullMarked
package io.flotilla.client.profile;

import org.jspecify.annotations.NullMarked;

/**
 * A profile is a small file that says where a cluster is and how to log in there; the command line and the Python SDK read the
 * same. {@link io.flotilla.client.profile.Profile} lays file, environment and arguments over each other. Applications need only
 * {@link io.flotilla.client.ClientSettings#profile}.
 */
@NullMarked
package io.flotilla.client.profile;

import org.jspecify.annotations.NullMarked;

/**
 * {@code flotilla user}: creates, lists and deletes users who log in with a password. {@code ProfileWriter} saves a new
 * user's credentials as a profile.
 */
@NullMarked
package io.flotilla.cli.user;

import org.jspecify.annotations.NullMarked;

/**
 * Who sends a request. {@link io.flotilla.console.login.Logins} gives each one a {@link io.flotilla.console.login.Viewer}, whose
 * client makes the calls, so that the brokers' ACLs decide. Its {@link io.flotilla.console.login.Visibility} applies the same ACLs
 * to the console's own samples.
 */
@NullMarked
package io.flotilla.console.login;

import org.jspecify.annotations.NullMarked;

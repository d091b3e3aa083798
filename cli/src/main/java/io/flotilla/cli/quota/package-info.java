/**
 * {@code flotilla quota}: sets, lists and deletes the byte rate and connection quotas of users and client ids.
 */
@NullMarked
package io.flotilla.cli.quota;

import org.jspecify.annotations.NullMarked;

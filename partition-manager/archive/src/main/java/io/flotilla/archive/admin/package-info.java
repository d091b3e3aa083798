/** The requests of {@code flotilla.v1.BackupService}. Those that call the object store block, and run on threads of their own. */
@NullMarked
package io.flotilla.archive.admin;

import org.jspecify.annotations.NullMarked;

/**
 * The metadata of the backup: {@link io.flotilla.metadata.archive.ArchiveState}, which is part of the image, and the
 * {@link io.flotilla.metadata.archive.ArchiveCommand}s that change it. Everything here is pure and immutable.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.metadata.archive;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

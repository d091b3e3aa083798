/**
 * Object stores. {@link io.flotilla.archive.store.ObjectStore} is all that an archive needs from one, {@code DirectoryStore}
 * implements it on a shared directory, and {@link io.flotilla.archive.store.StoreProbe} tests one before its first use.
 */
@NullMarked
package io.flotilla.archive.store;

import org.jspecify.annotations.NullMarked;

/** The features that each feature level enables, in the storage, the metadata and the broker. */
@NullMarked
package io.flotilla.raftlog.feature;

import org.jspecify.annotations.NullMarked;

/** The calls that copy and compare replica files, for catch-up, repair and scrubbing. */
@NullMarked
package io.flotilla.broker.peer.files;

import org.jspecify.annotations.NullMarked;

/** The calls of {@code flotilla.v1.MirrorService}. Internal. */
@NullMarked
package io.flotilla.client.mirror;

import org.jspecify.annotations.NullMarked;

/** Describes the errors of the files that a broker's settings name. */
@NullMarked
package io.flotilla.broker.config.file;

import org.jspecify.annotations.NullMarked;

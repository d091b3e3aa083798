/** What all parts of a broker's archive share: settings, stores, the upload throttle, and the list of what is failing. */
@NullMarked
package io.flotilla.archive.context;

import org.jspecify.annotations.NullMarked;

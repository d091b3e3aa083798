/** The suite {@code availability}, which holds each fault of the chaos harness and checks that clients are served meanwhile. */
@NullMarked
package io.flotilla.suite.availability;

import org.jspecify.annotations.NullMarked;

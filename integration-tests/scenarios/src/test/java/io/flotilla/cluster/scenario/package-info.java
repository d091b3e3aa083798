/** End-to-end tests against clusters of real broker processes. */
@NullMarked
package io.flotilla.cluster.scenario;

import org.jspecify.annotations.NullMarked;

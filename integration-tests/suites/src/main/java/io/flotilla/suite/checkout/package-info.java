/** What suites take from their surroundings: the repository's scripts and builds, and the JVM flags for brokers. */
@NullMarked
package io.flotilla.suite.checkout;

import org.jspecify.annotations.NullMarked;

/**
 * The suite {@code sdk} verifies that embedded clusters, which users start in their tests' JVM, start quickly and leak
 * no threads, files, ports or directories.
 */
@NullMarked
package io.flotilla.suite.sdk;

import org.jspecify.annotations.NullMarked;

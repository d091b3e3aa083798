/**
 * A JUnit extension that runs a cluster for the tests of your programs. {@link io.flotilla.junit.FlotillaTest} on a test class,
 * or {@link io.flotilla.junit.FlotillaExtension} in one of its fields, starts brokers in the test's JVM, provides a client, and
 * lets tests inject faults. It works with JUnit Jupiter 5 and 6.
 */
@NullMarked
package io.flotilla.junit;

import org.jspecify.annotations.NullMarked;

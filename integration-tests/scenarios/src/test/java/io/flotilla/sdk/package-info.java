/** Tests of the Java client's higher-level features against a real broker. */
@NullMarked
package io.flotilla.sdk;

import org.jspecify.annotations.NullMarked;

/** Builds the requests and record batches that several scenarios send. */
@NullMarked
package io.flotilla.suite.differential.request;

import org.jspecify.annotations.NullMarked;

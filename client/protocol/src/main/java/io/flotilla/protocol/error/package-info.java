/**
 * The error codes. {@link io.flotilla.protocol.error.ErrorCode} is the stable name of each error,
 * {@link io.flotilla.protocol.error.LogException} carries it through the code, and each listener maps it to its own
 * protocol.
 */
@NullMarked
package io.flotilla.protocol.error;

import org.jspecify.annotations.NullMarked;

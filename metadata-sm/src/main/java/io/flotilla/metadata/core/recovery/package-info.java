/**
 * The rules of a cluster recovery. {@link io.flotilla.metadata.core.recovery.RecoveryPlan} derives the metadata with which the
 * cluster continues from the newest surviving image and the surviving replicas.
 */
@NullMarked
@CheckReturnValue
package io.flotilla.metadata.core.recovery;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

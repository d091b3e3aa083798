/**
 * The checks of the cluster and the run as a whole: liveness, election safety, process exits, resource leaks, and
 * whether the run did enough to prove anything.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.chaos.check.cluster;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

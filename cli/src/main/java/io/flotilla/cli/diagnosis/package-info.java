/**
 * The rules that explain why a cluster or a consumer group is stuck, for {@code flotilla doctor} and the console. They are pure:
 * {@link io.flotilla.cli.diagnosis.Diagnosis} turns a {@link io.flotilla.cli.diagnosis.ClusterSample} into {@link
 * io.flotilla.cli.diagnosis.Finding}s. A symptom that another finding explains is not reported.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.cli.diagnosis;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

/**
 * The linearizability check of topic metadata, which models each topic as a register.
 * {@link io.flotilla.chaos.check.register.RegisterCheck} collects the calls and
 * {@link io.flotilla.chaos.check.register.LinearizabilitySearch} orders them.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.chaos.check.register;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

/** A broker's part in the control plane: registration, feature levels, the controller's tasks and graceful shutdown. */
@NullMarked
package io.flotilla.broker.control;

import org.jspecify.annotations.NullMarked;

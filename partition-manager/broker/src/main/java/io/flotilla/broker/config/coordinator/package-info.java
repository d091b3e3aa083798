/** The settings of the group coordinator and of the transaction coordinator. */
@NullMarked
package io.flotilla.broker.config.coordinator;

import org.jspecify.annotations.NullMarked;

/** The client interfaces, implemented with Flotilla's Java SDK. */
@NullMarked
package io.flotilla.chaos.port.grpc;

import org.jspecify.annotations.NullMarked;

/** The wiring of the data services that the gRPC and Kafka listeners share. */
@NullMarked
package io.flotilla.broker.service;

import org.jspecify.annotations.NullMarked;

package io.flotilla.simulation.conformance;

/** The transports that have to conform. */
enum Transport {
    /** Ratis's transport, which is the reference. */
    GRPC,
    /** Flotilla's transport over TCP. */
    NETTY,
    /** Flotilla's transport over a router in memory. */
    IN_MEMORY
}

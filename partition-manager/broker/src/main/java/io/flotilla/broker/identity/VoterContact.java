package io.flotilla.broker.identity;

import io.flotilla.protocol.address.HostPort;

/**
 * A last known metadata voter.
 *
 * @param grpc where other brokers reach it
 */
public record VoterContact(int brokerId, HostPort grpc) {}

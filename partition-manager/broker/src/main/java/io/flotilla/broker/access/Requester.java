package io.flotilla.broker.access;

import io.flotilla.metadata.access.Principal;

/**
 * Who asks, by either protocol.
 *
 * @param host     the IP address that it connects from
 * @param clientId what it calls itself; empty if it does not
 */
public record Requester(Principal principal, String host, String clientId) {}

package io.flotilla.broker.access;

import io.flotilla.metadata.access.Principal;
import java.util.Optional;

/**
 * The sender of a request, in any protocol.
 *
 * @param host the client's IP address
 * @param clientId empty if the client sent none
 * @param connection the request's connection, if the broker tracks it
 */
public record Requester(Principal principal, String host, String clientId, Optional<ClientConnection> connection) {
    public Requester(Principal principal, String host, String clientId) {
        this(principal, host, clientId, Optional.empty());
    }
}

package io.flotilla.console.login;

import io.flotilla.cli.connection.ClusterClient;
import java.util.function.LongSupplier;

/**
 * The user of a session.
 *
 * @param client acts as that user; the session owns it
 */
public record Viewer(String user, ClusterClient client, Visibility visibility, AuditTrail audit) {
    Viewer(String user, ClusterClient client, Visibility visibility, LongSupplier nanos) {
        this(user, client, visibility, new AuditTrail(user, nanos));
    }
}

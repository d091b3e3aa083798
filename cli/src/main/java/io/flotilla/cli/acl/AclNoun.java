package io.flotilla.cli.acl;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** Builds {@code flotilla acl} and its subcommands. */
public final class AclNoun {

    private AclNoun() {}

    public static CommandLine create(Terminal terminal, ClusterClient.Connector connector) {
        return Noun.of(
                "acl",
                "Grant, revoke, list and check ACLs.",
                new AclGrant(terminal, connector),
                new AclRevoke(terminal, connector),
                new AclList(terminal, connector),
                new AclCheck(terminal, connector));
    }
}

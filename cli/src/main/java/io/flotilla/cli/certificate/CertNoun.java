package io.flotilla.cli.certificate;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Noun;
import picocli.CommandLine;

/** Builds {@code flotilla cert} and its subcommands. */
public final class CertNoun {

    private CertNoun() {}

    public static CommandLine create(Terminal terminal) {
        return Noun.of("cert", "Issue TLS certificates for brokers and users.", new CertCreate(terminal));
    }
}

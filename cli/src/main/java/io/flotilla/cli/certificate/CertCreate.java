package io.flotilla.cli.certificate;

import static io.flotilla.cli.certificate.CertificateDirectory.CA_CERTIFICATE;
import static io.flotilla.cli.certificate.CertificateDirectory.CA_KEY;
import static io.flotilla.cli.certificate.CertificateDirectory.PROFILE;
import static io.flotilla.cli.certificate.CertificateDirectory.SETTINGS;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.certificate.CertificateDirectory.Issued;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Task;
import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.OutputOptions;
import io.flotilla.cli.output.Printer;
import io.flotilla.cli.output.View;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "create",
        description = "Create a CA and issue certificates signed by it. If the directory already has a CA, it is"
                + " reused, so the same command adds brokers and renews their certificates. Does not connect to"
                + " a cluster.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla cert create 1=broker-1 2=broker-2 3=broker-3,10.0.0.3 --installed-at /etc/flotilla/tls",
            "  flotilla cert create 1=localhost,127.0.0.1",
            "  flotilla cert create --user billing --days 90"
        })
final class CertCreate implements Callable<Integer>, Task {
    private static final int DAYS_MAX = 36_500;

    private static final View<Issued> VIEW = View.plain(
            "Certificate",
            issued -> issued.subject().directoryName(),
            CertCreate::fields,
            List.of(
                    Column.text(
                            "FOR",
                            issued -> issued.subject().kind() + " "
                                    + issued.subject().name()),
                    Column.text(
                            "HOSTS",
                            issued -> issued.subject().isBroker()
                                    ? String.join(",", issued.subject().hosts())
                                    : "-"),
                    Column.text("UNTIL", issued -> issued.notAfter().toString()),
                    Column.text("FOLDER", issued -> issued.directory().toString())));

    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "ID=HOST[,…]",
            description = "A broker's node.id, and every host name and IP address that it advertises or that clients"
                    + " use.")
    private List<String> brokers = new ArrayList<>();

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Issue a client certificate for this user; may be repeated.")
    private List<String> users = new ArrayList<>();

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            defaultValue = "flotilla-tls",
            description = "The directory that holds the CA and a subdirectory for each certificate (default:"
                    + " ./${DEFAULT-VALUE}).")
    private Path directory;

    @Option(
            names = "--installed-at",
            paramLabel = "DIR",
            description = "The directory where the files will be installed on the brokers, for the generated settings"
                    + " (default: where they are written).")
    private @Nullable Path installed;

    @Option(
            names = "--days",
            paramLabel = "DAYS",
            defaultValue = "730",
            description = "How many days the certificates are valid (default: ${DEFAULT-VALUE}). A new CA is valid for"
                    + " ten years.")
    private int days;

    @Mixin
    private OutputOptions output;

    CertCreate(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public String task() {
        return "create certificates in " + directory;
    }

    @Override
    public Integer call() throws IOException {
        List<CertificateSubject> holders = subjects();
        if (days < 1 || days > DAYS_MAX) {
            throw usageError("--days " + days + " is outside [1, " + DAYS_MAX + "]");
        }
        boolean hadAuthority = Files.exists(directory.resolve(CA_CERTIFICATE));
        CertificateDirectory certificates = CertificateDirectory.open(directory, days);
        List<Issued> all = new ArrayList<>();
        for (CertificateSubject subject : holders) {
            all.add(certificates.issue(subject, days));
        }
        for (Issued issued : all) { // second pass: broker settings depend on whether user certificates exist
            certificates.writeConfig(issued, Optional.ofNullable(installed));
        }
        new Printer(terminal.out(), output.format()).list(VIEW, all);
        if (certificates.daysLeft() < days) {
            terminal.err().println("note: they expire with their CA, in " + certificates.daysLeft() + " days");
        }
        printNextSteps(holders, hadAuthority);
        return ExitCode.OK.number();
    }

    private List<CertificateSubject> subjects() {
        List<CertificateSubject> holders = new ArrayList<>();
        try {
            brokers.forEach(text -> holders.add(CertificateSubject.broker(text)));
            users.forEach(name -> holders.add(CertificateSubject.user(name)));
        } catch (IllegalArgumentException malformed) {
            throw usageError(String.valueOf(malformed.getMessage()));
        }
        if (holders.isEmpty()) {
            throw usageError("no broker or user is named; write 1=broker-1 2=broker-2 for brokers, or --user NAME");
        }
        Set<String> seen = new HashSet<>();
        for (CertificateSubject subject : holders) {
            if (!seen.add(subject.directoryName())) {
                throw usageError(subject.kind() + " " + subject.name()
                        + " is named twice; name it once, with its hosts separated by commas");
            }
        }
        return holders;
    }

    private void printNextSteps(List<CertificateSubject> holders, boolean hadAuthority) {
        PrintStream err = terminal.err();
        err.println();
        err.println((hadAuthority ? "Signed by the CA that was in " : "Created a new CA in ") + directory + ".");
        if (holders.stream().anyMatch(CertificateSubject::isBroker)) {
            err.println("Brokers:   copy each one's directory to "
                    + (installed == null ? "the same path" : installed.toString())
                    + " on its machine, for its user to read,");
            err.println("           and append its " + SETTINGS
                    + " to broker.properties. A running broker loads renewed files");
            err.println("           automatically. The first user: flotilla user create NAME --admin --broker"
                    + " broker.properties");
        }
        if (holders.stream().anyMatch(subject -> !subject.isBroker())) {
            err.println("Users:     give each one its directory; --profile FOLDER/" + PROFILE + " logs in.");
            err.println(
                    "           Brokers whose settings lack them need tls.clients.ca.file, equal to tls.ca.file, and");
            err.println("           " + CertificateDirectory.PRINCIPAL_MAPPING);
        }
        err.println("Clients:   give them " + directory.resolve(CA_CERTIFICATE) + ", which is not secret.");
        err.println("Secret:    " + directory.resolve(CA_KEY)
                + " belongs on no broker and no client. Anyone who has it, or a");
        err.println("           broker.key, may do everything. Keep it safe: it renews certificates and adds brokers.");
    }

    private static Map<String, Object> fields(Issued issued) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("holder", issued.subject().kind());
        fields.put("name", issued.subject().name());
        fields.put("hosts", issued.subject().hosts());
        fields.put("validUntil", issued.notAfter());
        fields.put("folder", issued.directory().toString());
        return fields;
    }

    private ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}

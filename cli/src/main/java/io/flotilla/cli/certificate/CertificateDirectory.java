package io.flotilla.cli.certificate;

import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.output.AtomicFile;
import io.flotilla.protocol.text.TextFile;
import io.flotilla.protocol.tls.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** A directory that holds a CA, and one subdirectory per subject with all the files that the subject needs. */
public final class CertificateDirectory {
    public static final String CA_CERTIFICATE = "ca.pem";
    public static final String CA_KEY = "ca.key";

    /** The file in a broker's directory whose lines are appended to the broker's configuration. */
    public static final String SETTINGS = "tls.properties";

    /** The profile in a user's directory. */
    public static final String PROFILE = "profile.properties";

    /** The setting that maps the certificate subject {@code CN=ann} to the user ann. */
    public static final String PRINCIPAL_MAPPING = "ssl.principal.mapping.rules=RULE:^CN=([^,]+)$/$1/,DEFAULT";

    private static final String PROVIDER = "tls.provider=auto";

    private static final int CA_DAYS = 3650;
    private static final List<String> CA_EXTENSIONS =
            List.of("BasicConstraints:critical=ca:true,pathlen:0", "KeyUsage:critical=keyCertSign,cRLSign");

    private final Path directory;
    private final CertifiedKey ca;

    /** A CA from before this setting was written may have clients whose keys BoringSSL rejects, so it keeps the JDK. */
    private final boolean selectsProvider;

    /** An issued certificate: its subject, the directory that it was written to, and its expiry. */
    public record Issued(CertificateSubject subject, Path directory, Instant notAfter) {}

    private CertificateDirectory(Path directory, CertifiedKey authority, boolean selectsProvider) {
        this.directory = directory;
        this.ca = authority;
        this.selectsProvider = selectsProvider;
    }

    /**
     * Loads the directory's CA, or creates one if the directory has no certificates.
     *
     * @param days the minimum validity of a new CA
     * @throws CommandFailed if the directory's CA cannot sign
     */
    public static CertificateDirectory open(Path directory, int days) throws IOException {
        AtomicFile.ensureDirectory(directory);
        Path certificate = directory.resolve(CA_CERTIFICATE);
        Path key = directory.resolve(CA_KEY);
        if (Files.exists(certificate) && Files.exists(key)) {
            return new CertificateDirectory(directory, readCa(directory), hasSelectedProvider(directory));
        }
        if (Files.exists(certificate) || Files.exists(key) || has(directory, "broker") || has(directory, "user")) {
            throw unusable(directory, "it lacks " + (Files.exists(certificate) ? key : certificate));
        }
        String subject = "CN=Flotilla authority "
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        CertifiedKey generated =
                Keytool.generate(subject, CA_EXTENSIONS, Math.max(CA_DAYS, days + 1), Optional.empty());
        AtomicFile.writeSecret(key, generated.keyPem());
        AtomicFile.writePublic(certificate, generated.certificatePem());
        return new CertificateDirectory(directory, generated, true);
    }

    private static CertifiedKey readCa(Path directory) {
        try {
            X509Certificate certificate =
                    PemFiles.certificates(directory.resolve(CA_CERTIFICATE)).get(0);
            CertifiedKey found = new CertifiedKey(certificate, PemFiles.key(directory.resolve(CA_KEY), certificate));
            if (certificate.getBasicConstraints() < 0) {
                throw unusable(
                        directory,
                        CA_CERTIFICATE + " begins with the certificate of " + found + ", which may not sign");
            }
            if (daysLeft(found) < 1) {
                throw unusable(directory, CA_CERTIFICATE + " is valid only until " + found.notAfter());
            }
            return found;
        } catch (IllegalArgumentException damaged) {
            throw unusable(directory, String.valueOf(damaged.getMessage()));
        }
    }

    private static CommandFailed unusable(Path directory, String why) {
        return new CommandFailed(new Failure(
                "cannot sign with the CA of " + directory,
                why,
                "put the cluster's " + CA_CERTIFICATE + " and " + CA_KEY
                        + " there; another --directory gets a new CA, which running brokers and their clients do"
                        + " not trust",
                ExitCode.CONFLICT));
    }

    private static long daysLeft(CertifiedKey certifiedKey) {
        return Duration.between(Instant.now(), certifiedKey.notAfter()).toDays();
    }

    private static boolean hasSelectedProvider(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path file : entries.map(entry -> entry.resolve(SETTINGS)).toList()) {
                if (Files.exists(file)
                        && TextFile.read("settings", file).lines().anyMatch(PROVIDER::equals)) {
                    return true;
                }
            }
            return false;
        }
    }

    private static boolean has(Path directory, String kind) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.anyMatch(entry -> Files.exists(entry.resolve(kind + ".pem")));
        }
    }

    /** Returns the CA's remaining validity. No certificate is issued for longer. */
    public long daysLeft() {
        return daysLeft(ca);
    }

    /** Generates a new key and certificate, which replace the subject's previous ones. */
    public Issued issue(CertificateSubject subject, int days) throws IOException {
        CertifiedKey generated = Keytool.generate(
                subject.distinguishedName(), subject.extensions(), Math.min(days, daysLeft()), Optional.of(ca));
        Path own = directory.resolve(subject.directoryName());
        AtomicFile.ensureDirectory(own);
        AtomicFile.writePublic(
                own.resolve(CA_CERTIFICATE), TextFile.read("authority", directory.resolve(CA_CERTIFICATE)));
        AtomicFile.writeSecret(own.resolve(subject.kind() + ".key"), generated.keyPem());
        AtomicFile.writePublic(own.resolve(subject.kind() + ".pem"), generated.certificatePem());
        return new Issued(subject, own, generated.notAfter());
    }

    /**
     * Writes the configuration that refers to the issued files: a broker's TLS settings, or a user's profile if none
     * exists.
     *
     * @param installed where the directory will be installed on the broker; empty for its current location
     */
    public void writeConfig(Issued issued, Optional<Path> installed) throws IOException {
        if (issued.subject().isBroker()) {
            Path location = installed.orElse(issued.directory().toAbsolutePath().normalize());
            AtomicFile.writePublic(issued.directory().resolve(SETTINGS), settings(location));
        } else if (Files.notExists(issued.directory().resolve(PROFILE))) {
            AtomicFile.writePublic(issued.directory().resolve(PROFILE), """
                    # bootstrap=broker-1:9094
                    tls.ca.file=ca.pem
                    tls.certificate.file=user.pem
                    tls.key.file=user.key
                    """);
        }
    }

    /** Starts with an empty line, because the file that the settings are appended to may lack a final line feed. */
    private String settings(Path location) throws IOException {
        return "\n# A cluster that has clients already goes to 'required' by way of 'optional'.\n"
                + "security=required\n"
                + "tls.certificate.file=" + location.resolve("broker.pem") + "\n"
                + "tls.key.file=" + location.resolve("broker.key") + "\n"
                + "tls.ca.file=" + location.resolve(CA_CERTIFICATE) + "\n"
                + (selectsProvider
                        ? "# Write jdk instead if a client certificate has a key of Ed25519 or P-521.\n" + PROVIDER
                                + "\n"
                        : "")
                + (has(directory, "user")
                        ? "tls.clients.ca.file=" + location.resolve(CA_CERTIFICATE) + "\n" + PRINCIPAL_MAPPING + "\n"
                        : "");
    }
}

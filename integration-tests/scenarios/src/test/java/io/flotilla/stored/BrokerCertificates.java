package io.flotilla.stored;

import io.flotilla.cli.certificate.CertificateDirectory;
import io.flotilla.cli.certificate.CertificateSubject;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.IntFunction;

/** Certificates for the brokers of an embedded cluster. */
public final class BrokerCertificates {
    private static final int CERTIFICATE_DAYS = 30;

    private BrokerCertificates() {}

    /** Issues a certificate to each broker and returns its settings, with {@code security=optional}, by node id. */
    public static Map<Integer, Map<String, String>> issue(Path directory, int brokerCount) throws IOException {
        return issue(directory, brokerCount, CERTIFICATE_DAYS);
    }

    /** Like {@link #issue(Path, int)}, with certificates that are valid for so many days. */
    public static Map<Integer, Map<String, String>> issue(Path directory, int brokerCount, int days)
            throws IOException {
        return issue(directory, brokerCount, days, broker -> "127.0.0.1");
    }

    /** Like {@link #issue(Path, int)}, with each broker's own host name. */
    public static Map<Integer, Map<String, String>> issue(Path directory, int brokerCount, IntFunction<String> hosts)
            throws IOException {
        return issue(directory, brokerCount, CERTIFICATE_DAYS, hosts);
    }

    private static Map<Integer, Map<String, String>> issue(
            Path directory, int brokerCount, int days, IntFunction<String> hosts) throws IOException {
        CertificateDirectory authority = CertificateDirectory.open(directory, CERTIFICATE_DAYS);
        Map<Integer, Map<String, String>> brokers = new HashMap<>();
        for (int broker = 1; broker <= brokerCount; broker++) {
            CertificateDirectory.Issued issued =
                    authority.issue(CertificateSubject.broker(broker + "=" + hosts.apply(broker)), days);
            authority.writeConfig(issued, Optional.empty());
            Properties written = new Properties();
            try (Reader file = Files.newBufferedReader(issued.directory().resolve(CertificateDirectory.SETTINGS))) {
                written.load(file);
            }
            Map<String, String> settings = new HashMap<>();
            written.forEach((key, value) -> settings.put(key.toString(), value.toString()));
            settings.put("security", "optional");
            brokers.put(broker, settings);
        }
        return brokers;
    }
}

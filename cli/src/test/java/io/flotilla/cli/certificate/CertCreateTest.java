package io.flotilla.cli.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.flotilla.cli.CommandRun;
import io.flotilla.protocol.tls.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each certificate costs a run of keytool, so most tests look at one directory. */
@SuppressWarnings("NullAway.Init") // set before all tests
final class CertCreateTest {
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";

    private static Path tls;
    private static CommandRun first;

    @BeforeAll
    static void create(@TempDir Path folder) {
        tls = folder.resolve("with blank");
        first = run(tls, "7=Broker-7.example,10.0.0.7,[::1] --user ann@example --days 30 --installed-at /etc/tls");
        assertThat(first.exitCode()).as(first.err()).isZero();
    }

    private static CommandRun run(Path directory, String arguments) {
        return CommandRun.overNetwork(Stream.concat(
                        Stream.of("cert", "create", "--directory", directory.toString()),
                        Stream.of(arguments.split(" ")))
                .toArray(String[]::new));
    }

    /** Returns a certificate that the authority beside it has signed, and whose key is beside it. */
    private static X509Certificate valid(Path own, String kind) throws GeneralSecurityException {
        List<X509Certificate> chain = PemFiles.certificates(own.resolve(kind + ".pem"));
        TrustAnchor authority =
                new TrustAnchor(PemFiles.certificates(own.resolve("ca.pem")).get(0), null);
        PKIXParameters trust = new PKIXParameters(Set.of(authority));
        trust.setRevocationEnabled(false);
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(chain), trust);
        assertThat(PemFiles.key(own.resolve(kind + ".key"), chain.get(0))).isNotNull();
        return chain.get(0);
    }

    @Test
    void shouldNameABrokerAndItsHosts() throws GeneralSecurityException {
        X509Certificate broker = valid(tls.resolve("broker-7"), "broker");

        assertThat(broker.getSubjectAlternativeNames())
                .containsExactly(
                        List.of(6, "flotilla:broker/7"),
                        List.of(2, "broker-7.example"),
                        List.of(7, "10.0.0.7"),
                        List.of(7, "0:0:0:0:0:0:0:1"));
        assertThat(broker.getExtendedKeyUsage()).containsExactly(SERVER, CLIENT);
        assertThat(broker.getBasicConstraints()).isNegative();
        assertThat(((ECPublicKey) broker.getPublicKey()).getParams().getOrder().bitLength())
                .isEqualTo(256);
        assertThat(Duration.between(Instant.now(), broker.getNotAfter().toInstant()))
                .isBetween(Duration.ofDays(29), Duration.ofDays(30));
    }

    @Test
    void shouldGiveAUserNothingOfABroker() throws GeneralSecurityException {
        X509Certificate user = valid(tls.resolve("user-ann@example"), "user");

        assertThat(user.getSubjectX500Principal().getName()).isEqualTo("CN=ann@example");
        assertThat(user.getSubjectAlternativeNames()).isNull();
        assertThat(user.getExtendedKeyUsage()).containsExactly(CLIENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ca.key", "broker-7/broker.key", "user-ann@example/user.key"})
    void shouldKeepAKeyFromOthers(String key) throws IOException {
        assertThat(Files.getPosixFilePermissions(tls.resolve(key)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Files.readString(tls.resolve(key))).startsWith("-----BEGIN PRIVATE KEY-----\n");
    }

    @Test
    void shouldGiveABrokerItsSettingsAndNotTheKeyOfTheAuthority() throws IOException {
        assertThat(tls.resolve("broker-7").toFile().list())
                .containsExactlyInAnyOrder("broker.pem", "broker.key", "ca.pem", "tls.properties");
        assertThat(Files.readAllLines(tls.resolve("broker-7/tls.properties")))
                .startsWith("")
                .contains(
                        "security=required", "tls.key.file=/etc/tls/broker.key", "tls.clients.ca.file=/etc/tls/ca.pem");
        assertThat(tls.resolve("broker-7/tls.properties")).content().contains("tls.provider=auto");
        assertThat(first.err()).contains("Created a new CA", "ca.key belongs on no broker");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tls.provider=auto"})
    void shouldKeepTheProviderOfAnExistingAuthority(String earlier, @TempDir Path copy) throws IOException {
        Files.copy(tls.resolve("ca.pem"), copy.resolve("ca.pem"));
        Files.copy(tls.resolve("ca.key"), copy.resolve("ca.key"));
        Files.writeString(Files.createDirectory(copy.resolve("broker-7")).resolve("tls.properties"), earlier);

        assertThat(run(copy, "8=broker-8").exitCode()).isZero();

        assertThat(Files.readAllLines(copy.resolve("broker-8/tls.properties")).contains("tls.provider=auto"))
                .isEqualTo(!earlier.isEmpty());
    }

    @Test
    void shouldRenewWithTheSameAuthorityAndNotBeyondIt(@TempDir Path copy) throws Exception {
        Files.createDirectory(copy.resolve("broker-7"));
        for (String file : List.of("ca.pem", "ca.key", "broker-7/broker.pem", "broker-7/broker.key")) {
            Files.copy(tls.resolve(file), copy.resolve(file));
        }

        var run = run(copy, "7=broker-7.example --days 9000 -o json");

        X509Certificate renewed = valid(copy.resolve("broker-7"), "broker");
        assertThat(renewed.getPublicKey())
                .isNotEqualTo(valid(tls.resolve("broker-7"), "broker").getPublicKey());
        assertThat(copy.resolve("broker-7/ca.pem")).hasSameTextualContentAs(tls.resolve("ca.pem"));
        assertThat(renewed.getNotAfter())
                .isBefore(PemFiles.certificates(tls.resolve("ca.pem")).get(0).getNotAfter());
        assertThat(run.err()).contains("they expire with their CA");
        assertThat(JsonParser.parseString(run.out())
                        .getAsJsonObject()
                        .get("kind")
                        .getAsString())
                .isEqualTo("CertificateList");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ca.pem", "ca.key", "broker-7/broker.pem"})
    void shouldMakeNoSecondAuthorityWhereTheFirstWasTakenAway(String left, @TempDir Path copy) throws IOException {
        Files.createDirectory(copy.resolve("broker-7"));
        Files.copy(tls.resolve(left), copy.resolve(left));

        var run = run(copy, "8=broker-8");

        assertThat(run.exitCode()).isEqualTo(6);
        assertThat(run.err()).contains("it lacks");
        assertThat(copy.resolve("broker-8")).doesNotExist();
    }

    @Test
    void shouldRefuseAKeyThatIsNotTheAuthoritys(@TempDir Path copy) throws IOException {
        Files.copy(tls.resolve("ca.pem"), copy.resolve("ca.pem"));
        Files.copy(tls.resolve("broker-7/broker.key"), copy.resolve("ca.key"));

        assertThat(run(copy, "8=broker-8").err()).contains("ca.key is not the key of the certificate");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--days 5          | no broker or user is named",
                "broker-1          | write 1=broker-1",
                "1=broker-1:9094   | neither a port",
                "1=a,2=b           | spaces between brokers",
                "1=my_broker       | cannot be used in a certificate",
                "1=10.0.0.256      | cannot be used in a certificate",
                "1=                | cannot be used in a certificate",
                "1=0.0.0.0         | name the advertised host",
                "1=a 01=b          | named twice",
                "--user ../ann     | cannot name a certificate",
                "1=a --days 0      | outside [1,"
            })
    void shouldRefuseWhatNoCertificateCanSayBeforeItWritesAnything(
            String arguments, String remedy, @TempDir Path empty) {
        var run = run(empty, arguments);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(remedy);
        assertThat(empty).isEmptyDirectory();
    }
}

package io.flotilla.client.profile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSecurity;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.FlotillaClient;
import io.flotilla.protocol.text.SettingValue;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProfileTest {
    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    private final List<String> warnings = new ArrayList<>();

    private Path write(String name, byte[] content) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.write(file, content);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    /** Lines are separated by semicolons. */
    private String profile(String lines) throws IOException {
        return write("prod.properties", lines.replace(';', '\n').getBytes(UTF_8))
                .toString();
    }

    private ClientSecurity security(String name, Map<String, String> environment) {
        return Profile.named(name, environment).security(warnings::add);
    }

    @Test
    void shouldReadTheSameHoweverTheFileIsSaved() throws IOException {
        for (long seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            String password =
                    "p" + pieces(random, "=", "#", "!", "\\", "\\n", " ", ":", "\"", "ä", "🔑", "$HOME") + "\\";
            List<String> lines = new ArrayList<>(List.of("", " # user=bob", "!password", "\t"));
            lines.add(line(random, "bootstrap", "a:1, b"));
            lines.add(line(random, "tls.ca.file", "my ca.pem"));
            lines.add(line(random, "user", "zoë"));
            lines.add(random.nextBoolean() ? line(random, "password", password) : line(random, "password.file", "pw"));
            Collections.shuffle(lines, random);
            write("pw", saved(random, random.nextBoolean() ? List.of(password) : List.of(password, "a note")));

            Profile profile = Profile.named(write("p", saved(random, lines)).toString(), Map.of());

            assertThat(profile.bootstrap()).as("seed %d", seed).contains(BrokerAddress.parseList("a:1,b:9094"));
            assertThat(profile.security(warnings::add))
                    .as("seed %d", seed)
                    .isEqualTo(
                            ClientSecurity.tls(directory.resolve("my ca.pem")).withPassword("zoë", password));
        }
        assertThat(warnings).allMatch(warning -> warning.contains("' #'"));
    }

    private static String pieces(Random random, String... choice) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(5), 0, choice.length).forEach(index -> text.append(choice[index]));
        return text.toString();
    }

    private static String line(Random random, String key, String value) {
        String spelled = random.nextBoolean() ? key : key.toUpperCase(Locale.ROOT);
        return pieces(random, " ", "\t") + spelled + pieces(random, " ") + "=" + pieces(random, " ") + value
                + pieces(random, " ", "\t");
    }

    private static byte[] saved(Random random, List<String> lines) {
        String end = List.of("\n", "\r\n", "\r").get(random.nextInt(3));
        Charset charset = List.of(UTF_8, UTF_16LE, UTF_16BE).get(random.nextInt(3));
        String mark = charset.equals(UTF_8) && random.nextBoolean() ? "" : "\uFEFF";
        return (mark + String.join(end, lines) + pieces(random, end)).getBytes(charset);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tls=true;s3cret                                 | line 2 of | write key=value",
                "tls=true;s3cret==                               | line 2 of | a profile has bootstrap",
                "bootstrap=a:1 # s3cret                          | bootstrap in line 1 | a line of its own",
                "tls.ca.file=ca.pem # the CA                     | tls.ca.file in line 1 | a line of its own",
                "tls=\"true;user=ann;password=s3cret             | tls in line 1 | at one end only",
                "pasword=s3cret                                  | line 1 of | did you mean 'password'?",
                "security.protocol=SSL                           | security.protocol | a profile has",
                "password=s3cret;;PASSWORD=s3cret                | line 3 of | repeats password in line 1",
                "user=                                           | user in line 1 | remove the line",
                "tls=yes                                         | tls in line 1 | true or false",
                "tls=false;tls.ca.file=ca.pem                    | tls in line 1 | tls.ca.file in line 2",
                "user=ann;password=s3cret                        | user in line 1 | needs TLS",
                "tls=true;user=ann                               | user in line 2 | set password.file",
                "tls=true;password=s3cret                        | password in line 2 | set user too",
                "tls=true;user=ann:s3cret;password=s3cret        | user in line 2 | the name alone",
                "tls=true;user=a;password=s3cret;password.file=f | password in line 3 | remove one",
                "tls=true;user=a;password.file=absent            | absent does not exist | correct the path",
                "tls.certificate.file=a.pem                      | line 1 of | set tls.key.file too",
                "tls.key.file=a.key                              | line 1 of | set tls.certificate.file too"
            })
    void shouldNamePlaceAndRemedyButNeverThePassword(String lines, String place, String remedy) throws IOException {
        String name = profile(lines);

        assertThatThrownBy(() -> security(name, Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(directory.toString(), place, remedy)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void shouldNotGuessAnEncoding() throws IOException {
        String name =
                write("p", "# für\ntls=true\nuser=zoë".getBytes(ISO_8859_1)).toString();

        assertThatThrownBy(() -> security(name, Map.of())).hasMessageContainingAll("line 3", "save it as UTF-8");
    }

    @Test
    void shouldRemoveQuotationMarksAsABrokerDoes() throws IOException {
        String name = profile("\"bootstrap=a:1,b:2\",,;tls: 'true';user = “reader”\u00A0;password=\" a #1 \"");

        assertThat(Profile.named(name, Map.of()).bootstrap()).contains(BrokerAddress.parseList("a:1,b:2"));
        assertThat(security(name, Map.of())).isEqualTo(ClientSecurity.tls().withPassword("reader", " a #1 "));
        assertThat(warnings).isEmpty();
    }

    @Test
    void shouldKeepAmbiguousValuesThatWorkAsTheyAreWritten() throws IOException {
        Path authority = write("ca #2.pem", new byte[0]);
        String name = profile("bootstrap=a:1,;tls.ca.file=ca #2.pem;user=ann;password='s3cret #1,");

        assertThat(Profile.named(name, Map.of()).bootstrap()).contains(BrokerAddress.parseList("a:1"));
        assertThat(security(name, Map.of()))
                .isEqualTo(ClientSecurity.tls(authority).withPassword("ann", "'s3cret #1,"));
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("password in line 4", "comment")
                .doesNotContain("s3cret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"team #1", "james'", "ann,"})
    void shouldKeepAnAmbiguousUserNameAndWarn(String user) throws IOException {
        String name = profile("tls=true;user=" + user + ";password=s3cret");

        assertThat(security(name, Map.of())).isEqualTo(ClientSecurity.tls().withPassword(user, "s3cret"));
        assertThat(warnings).singleElement().asString().contains("user in line 2", "as written");
    }

    @Test
    void shouldReadBackEveryPasswordThatIsSaved() throws IOException {
        for (long seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            String[] awkward = {"\"", "'", "“", "”", " ", " #", ",", ";", "\\", "=", "\u00A0", "\t"};
            String password = pieces(random, awkward) + "p" + pieces(random, awkward);
            Path file = write("p", ("tls=true\nuser=a\npassword=" + SettingValue.inFile(password)).getBytes(UTF_8));

            assertThat(security(file.toString(), Map.of()))
                    .as("seed %d", seed)
                    .isEqualTo(ClientSecurity.tls().withPassword("a", password));
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void shouldFindAProfileByItsName() throws IOException {
        write(".config/flotilla/prod.properties", "tls.ca.file=~/ca.pem".getBytes(UTF_8));
        write("other/flotilla/prod.properties", "tls.ca.file=ca.pem".getBytes(UTF_8));
        String home = directory.toString();

        assertThat(security("prod", Map.of("HOME", home, "XDG_CONFIG_HOME", "")))
                .isEqualTo(ClientSecurity.tls(directory.resolve("ca.pem")));
        assertThat(security("prod", Map.of("HOME", home, "XDG_CONFIG_HOME", home + "/other")))
                .isEqualTo(ClientSecurity.tls(directory.resolve("other/flotilla/ca.pem")));
        assertThatThrownBy(() -> security("test", Map.of("HOME", home)))
                .hasMessageContaining(".config/flotilla/test.properties does not exist");
    }

    @Test
    void shouldLetArgumentsBeatTheEnvironmentAndThatTheFile() throws IOException {
        String name = profile("bootstrap=a;tls.ca.file=ca.pem;user=ann;password.file=absent");
        Map<String, String> environment = Map.of(
                "FLOTILLA_BOOTSTRAP", "b", "FLOTILLA_USER", "bob", "FLOTILLA_PASSWORD", "his", "FLOTILLA_TLS", "");

        Profile profile = Profile.named(name, environment).with(ProfileKey.USER, "cy", "--user");

        assertThat(profile.bootstrap()).contains(BrokerAddress.parseList("b"));
        assertThat(profile.security(warnings::add))
                .isEqualTo(ClientSecurity.tls(directory.resolve("ca.pem")).withPassword("cy", "his"));
        assertThatThrownBy(() -> security(name, Map.of("FLOTILLA_TLS", "false")))
                .hasMessageContaining("FLOTILLA_TLS is false, but tls.ca.file");
    }

    @Test
    void shouldWarnOfAPasswordThatOthersCanRead() throws IOException {
        Path secret = write("pw", "hers".getBytes(UTF_8));
        Path file = Path.of(profile("tls=true;user=ann;password=hers"));
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-r-----"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw----r--"));

        security(file.toString(), Map.of());
        security(file.toString(), Map.of("FLOTILLA_PASSWORD_FILE", secret.toString()));

        assertThat(warnings)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith(file.toString()).contains("chmod 600"),
                        second -> assertThat(second).startsWith(secret.toString()));
    }

    @Test
    void shouldKeepThePasswordThroughChangesAndOutOfTheText() throws IOException {
        ClientSettings settings = ClientSettings.profile(profile("bootstrap=a;tls=true;user=ann;password=s3cret"));

        assertThat(settings.withTopicGrace(settings.topicGrace()).withMetrics(settings.metrics()))
                .isEqualTo(settings);
        assertThat(settings.toString()).contains("ann").doesNotContain("s3cret");
        assertThatThrownBy(() -> ClientSecurity.NONE.withPassword("ann", "s3cret"))
                .hasMessageContaining("need TLS");
    }

    @Test
    void shouldRefuseAFileWithoutCertificatesWhenTheClientIsMade() throws IOException {
        ClientSettings settings = ClientSettings.profile(profile("bootstrap=a;tls.ca.file=prod.properties"));

        assertThatThrownBy(() -> FlotillaClient.connect(settings))
                .hasMessageContaining("prod.properties has no certificate");
    }
}

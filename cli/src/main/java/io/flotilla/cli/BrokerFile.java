package io.flotilla.cli;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSecurity;
import io.flotilla.protocol.address.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * This class finds a broker's address and certificate in its settings, where the broker itself finds them: variables beat the
 * file, and relative paths begin at the working folder. It checks nothing else, and throws IllegalArgumentException.
 */
final class BrokerFile {
    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern QUOTED = Pattern.compile("[\"'“„‘](.*)[\"'“”’]");
    private static final Pattern CELL = Pattern.compile("(?m)^\\s*\"([^\"\\r\\n]*)\"[,;]*\\h*$");
    private static final Pattern VARIABLE = Pattern.compile("^~(?=/)|\\$\\{(\\w+)}|\\$([A-Za-z_]\\w*)");

    private final Path file;
    private final Properties written;
    private final Map<String, String> environment;

    private BrokerFile(Path file, Properties written, Map<String, String> environment) {
        this.file = file;
        this.written = written;
        this.environment = environment;
    }

    static BrokerFile read(Path file, Map<String, String> environment) {
        Properties written = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX);
            String text = new String(bytes, charsetOf(bytes)).replace("\uFEFF", "");
            written.load(new StringReader(CELL.matcher(text).replaceAll("$1")));
        } catch (NoSuchFileException absent) {
            throw new IllegalArgumentException(
                    "--broker: there is no file " + file + "; name a broker's file of settings, and an address with -b",
                    absent);
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new IllegalArgumentException(
                    "--broker: " + file + " cannot be read (" + unreadable + "); name the file that the broker starts"
                            + " with, and run as the broker's user",
                    unreadable);
        }
        return new BrokerFile(file, written, environment);
    }

    /** UTF-16 shows by its mark, or by the zero in its first character. */
    private static Charset charsetOf(byte[] bytes) {
        if (bytes.length < 2) {
            return UTF_8;
        }
        if (bytes[0] == (byte) 0xFF || bytes[1] == 0) {
            return UTF_16LE;
        }
        return bytes[0] == (byte) 0xFE || bytes[0] == 0 ? UTF_16BE : UTF_8;
    }

    /** Returns the GRPC address that the broker advertises, which its certificate has. */
    BrokerAddress address() {
        try {
            HostPort grpc = entry("advertised.listeners", "GRPC://")
                    .or(() -> value("node.id")
                            .or(() -> value("broker.id"))
                            .flatMap(id -> entry("cluster.seeds", id + "@")))
                    .or(() -> entry("listeners", "GRPC://"))
                    .orElseGet(() -> new HostPort("0.0.0.0", BrokerAddress.DEFAULT_PORT));
            return new BrokerAddress(
                    grpc.isWildcard() ? InetAddress.getLocalHost().getCanonicalHostName() : grpc.host(), grpc.port());
        } catch (UnknownHostException | IllegalArgumentException unclear) {
            throw new IllegalArgumentException(
                    "--broker: " + file + " does not tell where the broker is (" + unclear.getMessage()
                            + "); add -b HOST:PORT",
                    unclear);
        }
    }

    /** Finds the address behind a prefix in a list with commas. */
    private Optional<HostPort> entry(String setting, String prefix) {
        return value(setting).stream()
                .flatMap(list -> Arrays.stream(list.split(",")))
                .map(String::strip)
                .filter(part -> part.startsWith(prefix))
                .findFirst()
                .map(part -> HostPort.parse(part.substring(prefix.length())));
    }

    ClientSecurity security() {
        Path certificate = path("tls.certificate.file");
        return ClientSecurity.tls(path("tls.ca.file")).withCertificate(certificate, path("tls.key.file"));
    }

    private Path path(String setting) {
        String text = value(setting)
                .orElseThrow(() -> new IllegalArgumentException("--broker: " + file + " has no " + setting
                        + "; append the settings that `flotilla cert create` writes, or reach an open broker with -b"));
        Path path = Path.of(VARIABLE.matcher(text).replaceAll(found -> {
            String name = found.group().equals("~") ? "HOME" : found.group().replaceAll("[${}]", "");
            return Matcher.quoteReplacement(environment.getOrDefault(
                    name, name.equals("HOME") ? System.getProperty("user.home") : found.group()));
        }));
        if (!path.isAbsolute() && !Files.exists(path)) {
            throw new IllegalArgumentException(
                    "--broker: " + setting + " of " + file + " is " + text + ", and there is no "
                            + path.toAbsolutePath() + "; run this in the folder and with the variables of the broker");
        }
        return path;
    }

    private Optional<String> value(String setting) {
        String variable = "FLOTILLA_" + setting.toUpperCase(Locale.ROOT).replace('.', '_');
        return Optional.ofNullable(environment.getOrDefault(variable, written.getProperty(setting)))
                .map(BrokerFile::unquoted)
                .filter(text -> !text.isEmpty());
    }

    private static String unquoted(String text) {
        String bare = text.replace('\u00A0', ' ').strip();
        Matcher quoted = QUOTED.matcher(bare);
        return quoted.matches() ? quoted.group(1).strip() : bare;
    }
}

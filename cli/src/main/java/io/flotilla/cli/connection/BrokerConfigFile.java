package io.flotilla.cli.connection;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSecurity;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.text.SettingValue;
import io.flotilla.protocol.text.SettingsFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a broker's address and certificate from its configuration, for {@code --broker}. As in the broker itself,
 * environment variables override the file, and relative paths are resolved against the working directory. Other
 * settings are not validated. Errors are thrown as IllegalArgumentException.
 */
final class BrokerConfigFile {
    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern VARIABLE = Pattern.compile("^~(?=/)|\\$\\{(\\w+)}|\\$([A-Za-z_]\\w*)");

    private final Path file;
    private final Map<String, String> written;
    private final Map<String, String> environment;

    private BrokerConfigFile(Path file, Map<String, String> written, Map<String, String> environment) {
        this.file = file;
        this.written = written;
        this.environment = environment;
    }

    static BrokerConfigFile read(Path file, Map<String, String> environment) {
        Map<String, String> written = new HashMap<>();
        try (InputStream in = Files.newInputStream(file)) {
            SettingsFile.lines(in.readNBytes(BYTES_MAX), SettingsFile.Backslash.ESCAPE).stream()
                    .map(SettingsFile.Line::entry)
                    .forEach(entry -> written.put(entry.name(), entry.value()));
        } catch (NoSuchFileException absent) {
            throw new IllegalArgumentException(
                    "--broker: there is no file " + file
                            + "; name a broker's configuration file, and an address with -b",
                    absent);
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new IllegalArgumentException(
                    "--broker: " + file + " cannot be read (" + unreadable + "); name the file that the broker starts"
                            + " with, and run as the broker's user",
                    unreadable);
        }
        return new BrokerConfigFile(file, written, environment);
    }

    /** Returns the GRPC address that the broker advertises, which is the one in its certificate. */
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
                    "--broker: " + file + " does not specify the broker's address (" + unclear.getMessage()
                            + "); add -b HOST:PORT",
                    unclear);
        }
    }

    /** Finds the address that follows a prefix in a comma-separated list. */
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
                        + "; append the settings that `flotilla cert create` writes,"
                        + " or reach an unsecured broker with -b"));
        Path path = Path.of(VARIABLE.matcher(text).replaceAll(found -> {
            String name = found.group().equals("~") ? "HOME" : found.group().replaceAll("[${}]", "");
            return Matcher.quoteReplacement(environment.getOrDefault(
                    name, name.equals("HOME") ? System.getProperty("user.home") : found.group()));
        }));
        if (!path.isAbsolute() && !Files.exists(path)) {
            throw new IllegalArgumentException("--broker: " + setting + " of " + file + " is " + text
                    + ", and there is no " + path.toAbsolutePath()
                    + "; run this in the directory and with the variables of the broker");
        }
        return path;
    }

    private Optional<String> value(String setting) {
        String variable = "FLOTILLA_" + setting.toUpperCase(Locale.ROOT).replace('.', '_');
        return Optional.ofNullable(environment.getOrDefault(variable, written.get(setting)))
                .map(text -> SettingValue.trim(SettingValue.unquote(text)))
                .filter(text -> !text.isEmpty());
    }
}

package io.flotilla.broker.config;

import io.flotilla.broker.config.listener.BrokerCertificate;
import io.flotilla.broker.config.listener.ClientListener;
import io.flotilla.broker.config.listener.ListenerProtocol;
import io.flotilla.broker.config.listener.SaslSettings;
import io.flotilla.broker.config.listener.SecurityMode;
import io.flotilla.broker.config.listener.SecuritySettings;
import io.flotilla.broker.config.listener.SecuritySettings.Certificates;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.tls.TlsFiles;
import io.flotilla.raftlog.tls.TlsIdentity;
import io.flotilla.raftlog.tls.TlsProvider;
import io.flotilla.raftlog.tls.UnusableTlsFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The broker settings for the security mode, certificates and SASL. */
final class SecurityKeys {
    static final ConfigKey SECURITY = ConfigKey.text(
            "security",
            "",
            "The security mode. With off, the broker uses plain text and allows everything. With required, it"
                    + " enforces TLS, logins and ACLs. With optional, it accepts both kinds of clients, for a migration. A"
                    + " new broker that listens beyond loopback must set it.");
    static final ConfigKey CERTIFICATE = ConfigKey.file(
            "tls.certificate.file",
            "The PEM file with this broker's certificate for all listeners, which must name flotilla:broker/<node"
                    + " id> and the advertised hosts.");
    static final ConfigKey KEY = ConfigKey.file(
            "tls.key.file", "The PEM file with the private key of the broker's certificate, in unencrypted PKCS#8.");
    static final ConfigKey BROKERS_CA = ConfigKey.file(
            "tls.ca.file",
            "The PEM file with the CAs that sign broker certificates. They must sign for the brokers of this"
                    + " cluster only.");
    static final ConfigKey USERS_CA = ConfigKey.file(
            "tls.clients.ca.file",
            "The PEM file with the CAs that sign user certificates. Without it, no user can log in by"
                    + " certificate.");
    private static final ConfigKey PROVIDER = ConfigKey.text(
            "tls.provider",
            "jdk",
            "The implementation of TLS: jdk, or boringssl, which is faster but accepts only keys of RSA, P-256 and P-384, also from clients and other brokers. With auto, it is boringssl if its native library can be loaded.");
    static final ConfigKey MAPPING_RULES = ConfigKey.text(
            "ssl.principal.mapping.rules",
            "DEFAULT",
            "The rules that map a certificate's subject to a user name, as in Kafka. DEFAULT uses the whole"
                    + " subject, such as CN=ann.");
    private static final ConfigKey MECHANISMS = ConfigKey.text(
            "sasl.enabled.mechanisms",
            String.join(",", SaslSettings.MECHANISMS),
            "The mechanisms that listeners with the protocol SASL_SSL or SASL_PLAINTEXT accept. Other mechanisms than"
                    + " these four are ignored, and so is OAUTHBEARER without an issuer and an audience.");
    private static final ConfigKey SESSION_LIFETIME = ConfigKey.integer(
            "connections.max.reauth.ms",
            0,
            Long.MAX_VALUE,
            "0",
            "The time in milliseconds within which a Kafka client that logged in with SASL must log in again on the"
                    + " same connection, or be disconnected. 0 means never.");

    static final List<ConfigKey> ALL = List.of(
            SECURITY, CERTIFICATE, KEY, BROKERS_CA, USERS_CA, PROVIDER, MAPPING_RULES, MECHANISMS, SESSION_LIFETIME);

    private SecurityKeys() {}

    /** Validates everything that does not depend on the cluster id. */
    static SecuritySettings of(
            Settings settings, Listeners bound, Listeners advertised, RaftSettings.Transport.Kind transport) {
        TlsProvider unusedWithoutTls = provider(settings);
        Optional<SecurityMode> configured = settings.parsed(SECURITY, SecurityKeys::mode);
        if (configured.isEmpty()) {
            Stream.of(CERTIFICATE, KEY, BROKERS_CA, USERS_CA)
                    .filter(key -> path(settings, key).isPresent())
                    .findFirst()
                    .ifPresent(key -> {
                        throw settings.invalid(
                                key, "it protects nothing by itself; set security=required, or optional or off");
                    });
        }
        if (configured.orElse(SecurityMode.OFF) == SecurityMode.OFF) {
            if (bound.https().isPresent()) {
                throw settings.invalid(
                        BrokerKeys.LISTENERS,
                        "HTTPS needs certificates; write HTTP, or set security=optional or required");
            }
            for (ClientListener listener : bound.kafkaListeners()) {
                if (listener.protocol() != ListenerProtocol.DETECTED) {
                    throw settings.invalid(
                            BrokerKeys.LISTENERS,
                            listener.name() + " has the protocol " + listener.protocol()
                                    + ", and an unsecured broker has neither users nor certificates; set"
                                    + " security=required with tls.*, or give the listener the protocol PLAINTEXT");
                }
            }
            return new SecuritySettings(SecurityMode.OFF, configured.isPresent(), Optional.empty());
        }
        if (transport != RaftSettings.Transport.Kind.NETTY) {
            throw settings.invalid(BrokerKeys.RAFT_TRANSPORT, "it has no TLS, which 'security' requires; choose netty");
        }
        return new SecuritySettings(
                configured.get(), true, Optional.of(certificates(settings, advertised)), TokenKeys.of(settings));
    }

    static TlsProvider provider(Settings settings) {
        return settings.parsed(PROVIDER, TlsProvider::named);
    }

    private static Optional<SecurityMode> mode(String text) {
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(Arrays.stream(SecurityMode.values())
                        .filter(mode -> mode.name().equals(text.toUpperCase(Locale.ROOT)))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "there is no such mode; write off, optional or required")));
    }

    private static Certificates certificates(Settings settings, Listeners advertised) {
        Certificates certificates = new Certificates(
                new TlsFiles(
                        required(settings, CERTIFICATE),
                        required(settings, KEY),
                        required(settings, BROKERS_CA),
                        provider(settings)),
                path(settings, USERS_CA),
                settings.parsed(MAPPING_RULES, SecuritySettings::checkedRules),
                settings.integer(BrokerKeys.NODE_ID),
                Stream.concat(Stream.of(advertised.grpc()), addressesWithTls(advertised))
                        .map(HostPort::host)
                        .distinct()
                        .toList());
        try {
            TlsIdentity _ = BrokerCertificate.load(certificates);
        } catch (UnusableTlsFile unusable) {
            throw settings.invalid(keyOf(unusable.part()), String.valueOf(unusable.getMessage()));
        }
        certificates.usersAuthorities().ifPresent(file -> {
            try {
                var _ = TlsIdentity.loadCaCertificates(file);
            } catch (UnusableTlsFile unusable) {
                throw settings.invalid(USERS_CA, String.valueOf(unusable.getMessage()));
            }
        });
        return certificates;
    }

    /** A further PLAINTEXT listener is left out: such a name is often local, and earlier releases started without it. */
    private static Stream<HostPort> addressesWithTls(Listeners advertised) {
        List<ClientListener> listeners = advertised.kafkaListeners();
        return listeners.stream()
                .filter(listener -> listener.protocol().requiresTls()
                        || (listener.protocol() == ListenerProtocol.DETECTED && listener.equals(listeners.get(0))))
                .map(ClientListener::address);
    }

    static SaslSettings sasl(Settings settings, Listeners bound) {
        List<String> named =
                List.of(settings.text(MECHANISMS).toUpperCase(Locale.ROOT).split("\\s*,\\s*"));
        List<String> available =
                TokenKeys.areComplete(settings) ? SaslSettings.MECHANISMS : SaslSettings.PASSWORD_MECHANISMS;
        List<String> mechanisms = available.stream().filter(named::contains).toList();
        if (mechanisms.isEmpty()
                && bound.kafkaListeners().stream()
                        .anyMatch(listener -> listener.protocol().requiresSasl())) {
            throw settings.invalid(
                    MECHANISMS,
                    "no client could log in; name one or more of " + String.join(", ", SaslSettings.PASSWORD_MECHANISMS)
                            + ", or OAUTHBEARER with sasl.oauthbearer.expected.issuer and sasl.oauthbearer.expected.audience");
        }
        return new SaslSettings(available, mechanisms, Duration.ofMillis(settings.number(SESSION_LIFETIME)));
    }

    private static Optional<Path> path(Settings settings, ConfigKey key) {
        return settings.parsed(key, text -> text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text)));
    }

    private static Path required(Settings settings, ConfigKey key) {
        return path(settings, key)
                .orElseThrow(() -> settings.invalid(
                        key, "'security' needs it; `flotilla cert create` makes the files and writes these settings"));
    }

    static ConfigKey keyOf(TlsFiles.Part part) {
        return switch (part) {
            case CERTIFICATE -> CERTIFICATE;
            case KEY -> KEY;
            case AUTHORITIES -> BROKERS_CA;
        };
    }
}

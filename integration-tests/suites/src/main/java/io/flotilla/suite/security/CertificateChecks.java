package io.flotilla.suite.security;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.ClientKind;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.client.ClientSecurity;
import io.flotilla.client.profile.Profile;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.BrokerLog;
import io.flotilla.suite.security.SecuredCluster.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Renews the certificates of a secured cluster, and checks that invalid certificates are rejected. */
final class CertificateChecks {
    /** The broker that is started with invalid certificates. */
    static final int BROKER = 3;

    private static final Pattern TLS_PORT = Pattern.compile("(GRPC|KAFKA|INTERNAL)://127\\.0\\.0\\.1:(\\d+)");
    private static final int NOT_ALLOWED = 5;
    private static final String EXPIRED = "is valid from .* renew it";

    private final SecuredCluster securedCluster;
    private final Path keys;
    private final Path foreign;

    CertificateChecks(SecuredCluster securedCluster) throws IOException {
        this.securedCluster = securedCluster;
        this.keys = securedCluster.keys;
        this.foreign = keys.resolve("foreign");
        securedCluster.commands.flotilla(0, "cert create " + BROKER + "=127.0.0.1 --directory %s", foreign);
    }

    void renew() throws IOException {
        String before = Files.readString(keys.resolve("broker-1/broker.pem"));
        securedCluster.createCertificates();
        SecuredCluster.require(
                !before.equals(Files.readString(keys.resolve("broker-1/broker.pem"))), "nothing was renewed");
        requireRenewed();
        for (String holder : List.of("user-carol/user", "broker-" + BROKER + "/broker")) {
            String own = keys.resolve(holder).toString();
            String openssl = "openssl x509 -copy_extensions copy -in %s -out %s ";
            securedCluster.commands.run(0, openssl + "-x509toreq -key %s", own + ".pem", own + ".csr", own + ".key");
            securedCluster.commands.run(
                    0,
                    openssl + "-req -days 0 -CA %s -CAkey %s", // expires at once, which `cert create` does not allow
                    own + ".csr",
                    own + "-expired.pem",
                    keys.resolve("ca.pem"),
                    keys.resolve("ca.key"));
        }
    }

    /** Checks that a new connection to each port is served the certificate in that broker's file. */
    void requireRenewed() throws IOException {
        int ports = 0;
        for (int id : securedCluster.cluster.brokerIds()) {
            Path own = keys.resolve("broker-" + id);
            String certificate = Files.readString(own.resolve("broker.pem"));
            for (Matcher port = TLS_PORT.matcher(Files.readString(securedCluster.cluster.configFile(id)));
                    port.find();
                    ports++) {
                String shown = securedCluster.commands.run(
                        0,
                        "openssl s_client -alpn h2 -connect 127.0.0.1:" + port.group(2) + " -cert %s -key %s",
                        own.resolve("broker.pem"),
                        own.resolve("broker.key"));
                SecuredCluster.require(
                        shown.contains(certificate), port.group() + " shows another certificate:\n" + shown);
            }
        }
        System.out.println(
                "new connections to all " + ports + " ports, those of Raft too, get the renewed certificates");
    }

    void refuseClients() throws IOException {
        Path carol = keys.resolve("user-carol");
        String list = "topic list -b " + securedCluster.cluster.bootstrap() + " --profile %s";
        String profile = Files.readString(carol.resolve("profile.properties"));
        securedCluster.commands.flotilla(0, list, carol.resolve("profile.properties"));

        Path other =
                Files.writeString(carol.resolve("other.properties"), profile.replace("ca.pem", "../foreign/ca.pem"));
        String twoAuthorities = "Flotilla authority .*Flotilla authority";
        requireMessage(
                "the SDK trusts another CA",
                securedCluster.commands.flotilla(NOT_ALLOWED, list, other),
                twoAuthorities);
        requireMessage("Kafka's client trusts another CA", kafkaError(other), "SslAuthenticationException");

        Path late =
                Files.writeString(carol.resolve("late.properties"), profile.replace("user.pem", "user-expired.pem"));
        String ended = "refuses this client's certificate.* has not expired";
        requireMessage(
                "the SDK has an expired certificate", securedCluster.commands.flotilla(NOT_ALLOWED, list, late), ended);
        requireMessage("Kafka's client has an expired certificate", kafkaError(late), "SslAuthenticationException");
        List<String> logged = new ArrayList<>();
        securedCluster
                .cluster
                .brokerIds()
                .forEach(id -> logged.addAll(securedCluster.cluster.log(id).linesWith("CN=carol")));
        requireMessage("brokers log it", logged.stream().findFirst().orElse(""), EXPIRED);
    }

    private String kafkaError(Path profile) throws IOException {
        ClientSecurity security = Profile.named(profile.toString(), Map.of()).security(warning -> {});
        try (ClientPort client = new ClientIdentity(securedCluster, ClientKind.KAFKA, security).connect()) {
            return securedCluster.commands.record(
                    client.admin().logEnd(new PartitionName("app-kafka", 0)).error());
        }
    }

    /** Starts the stopped broker with each kind of invalid certificate in turn. */
    void refuseBrokers() throws IOException {
        String own = keys.resolve("broker-" + BROKER + "/broker").toString();
        refuseStart(
                "another broker's",
                own,
                keys.resolve("broker-2/broker"),
                "it names .*broker/2.* this broker is .*broker/3");
        refuseStart("an expired", own + ".pem", Path.of(own + "-expired.pem"), EXPIRED);
        refuseStart("another CA's", own, foreign.resolve("broker-" + BROKER + "/broker"), "would not trust it");

        securedCluster.configure(BROKER, Mode.REQUIRED, foreign);
        securedCluster.cluster.launch(BROKER);
        BrokerLog log = securedCluster.cluster.log(BROKER);
        String distrust = "is not trusted here";
        Awaiting.until(
                SecuredCluster.TIMEOUT,
                "'" + distrust + "'",
                () -> !log.linesWith(distrust).isEmpty(),
                log::tail);
        SecuredCluster.require(
                !securedCluster.cluster.readiness(BROKER).getAsBoolean(), "a broker of another CA has joined");
        securedCluster.cluster.kill9(BROKER);
        requireMessage(
                "a broker has all files of another CA", log.linesWith(distrust).get(0), "have it signed by");
    }

    private void refuseStart(String whose, String right, Path wrong, String expected) throws IOException {
        securedCluster.configure(BROKER, Mode.REQUIRED, keys);
        Path settings = securedCluster.cluster.configFile(BROKER);
        Files.writeString(settings, Files.readString(settings).replace(right, wrong.toString()));
        int lines = securedCluster.cluster.log(BROKER).lines().size();
        securedCluster.cluster.launch(BROKER);
        SecuredCluster.require(
                securedCluster.cluster.awaitExit(BROKER) != 0, "a broker with " + whose + " certificate ended with 0");
        String output =
                securedCluster.cluster.log(BROKER).lines().stream().skip(lines).collect(Collectors.joining("\n"));
        requireMessage("a broker has " + whose + " certificate", output, expected);
    }

    private static void requireMessage(String when, String message, String expected) {
        System.out.print(when + ":\n" + message.indent(4));
        SecuredCluster.require(
                Pattern.compile(expected, Pattern.DOTALL).matcher(message).find(), "that lacks '" + expected + "'");
    }
}

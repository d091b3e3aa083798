package io.flotilla.cli.connection;

import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSettings;
import io.flotilla.protocol.dial.HostLookup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Probes the bootstrap addresses before the client starts to retry, so that a wrong address fails immediately and with
 * a specific reason. A host name that resolves to several addresses passes if any of them does.
 */
final class BootstrapProbe {
    /**
     * Every TLS command waits this long. If a plaintext broker is slower, the client reports the mismatch after its
     * timeout.
     */
    private static final Duration PLAINTEXT_WAIT = Duration.ofMillis(100);

    private BootstrapProbe() {}

    /**
     * @throws CommandFailed with CANNOT_CONNECT if no address accepts a connection within the connect timeout, or if
     *     none of those that do is a gRPC server
     */
    static void check(ClientSettings settings) {
        check(settings, HostLookup.SYSTEM);
    }

    static void check(ClientSettings settings, HostLookup lookup) {
        List<String> reasons = new ArrayList<>();
        for (BrokerAddress broker : settings.bootstrap()) {
            if (mayBeAt(broker, lookup, settings, reasons)) {
                return;
            }
        }
        String addresses =
                settings.bootstrap().stream().map(BrokerAddress::toString).collect(Collectors.joining(","));
        throw new CommandFailed(new Failure(
                "cannot connect to " + addresses,
                String.join("; ", reasons),
                "start a broker (`flotilla dev`), or name the GRPC port of one that runs (usually 9094) with -b HOST:PORT or"
                        + " FLOTILLA_BOOTSTRAP",
                ExitCode.CANNOT_CONNECT));
    }

    private static boolean mayBeAt(
            BrokerAddress broker, HostLookup lookup, ClientSettings settings, List<String> reasons) {
        Duration timeout = settings.connectTimeout();
        boolean encrypted = settings.security().encrypted();
        InetAddress[] addresses;
        try {
            addresses = lookup.all(broker.host());
        } catch (UnknownHostException unknown) {
            reasons.add(broker + ": no such host");
            return false;
        }
        for (InetAddress address : addresses) {
            String name = addresses.length == 1 ? broker.toString() : broker + " at " + address.getHostAddress();
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address, broker.port()), Math.toIntExact(timeout.toMillis()));
                if (encrypted
                        ? !Http2Preface.isSentFirstBy(socket, PLAINTEXT_WAIT)
                        : Http2Preface.mayBeAcceptedBy(socket)) {
                    return true;
                }
                reasons.add(name
                        + (encrypted
                                ? ": the server there speaks plain text, and this command TLS;"
                                        + " a broker with security=off accepts no TLS and no login"
                                : ": the server there does not speak gRPC"));
            } catch (IOException refused) {
                reasons.add(name + ": " + refused.getMessage());
            }
        }
        return false;
    }
}

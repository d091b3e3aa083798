package io.flotilla.console.http;

import com.google.common.net.InetAddresses;
import io.flotilla.protocol.address.HostPort;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/**
 * Where the console listens, and how browsers address it.
 *
 * @param url empty if browsers use the listening address
 * @param tls empty for plain HTTP
 */
public record Listener(InetSocketAddress address, Optional<URI> url, Optional<SSLContext> tls, TrustedProxies proxies) {
    private static final Pattern LOOPBACK_NAME =
            Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[(::1|0:0:0:0:0:0:0:1)]");

    /** @param port 0 for a free one */
    public static Listener loopback(int port) {
        return new Listener(
                new InetSocketAddress(InetAddresses.forString("127.0.0.1"), port),
                Optional.empty(),
                Optional.empty(),
                TrustedProxies.NONE);
    }

    /** Returns whether the host of a URL means this machine, whatever DNS says. */
    public static boolean isLoopbackName(String host) {
        return LOOPBACK_NAME.matcher(host).matches();
    }

    /** Returns the URL of the start page. */
    URI urlAt(int boundPort) {
        return url.map(given -> given.getPath().endsWith("/") ? given : URI.create(given + "/"))
                .orElseGet(() -> URI.create((tls.isPresent() ? "https://" : "http://")
                        + new HostPort(address.getHostString(), boundPort) + "/"));
    }
}

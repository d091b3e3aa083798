package io.flotilla.broker.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.flotilla.protocol.address.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP or HTTPS listener that serves GET and HEAD for a fixed set of paths.
 *
 * <p>Threading: every method may be called by any thread; pages are rendered on the listener's own threads.
 */
public final class HttpListener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);

    private static final int THREADS = 2;

    /** Requests that may wait for a thread. The connections of further ones are closed. */
    private static final int WAITING_MAX = 32;

    /** Connections that wait to be accepted. */
    private static final int BACKLOG = 16;

    /** A client that takes longer to send its request or to read its response is disconnected. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** Connections at one time. */
    private static final int CONNECTIONS_MAX = 64;

    private static final Set<String> METHODS = Set.of("GET", "HEAD");

    static {
        // The JDK's server reads these once for the whole process. Values that the user has set are kept.
        setUnlessSet("sun.net.httpserver.maxReqTime", REQUEST_TIMEOUT.toSeconds());
        setUnlessSet("sun.net.httpserver.maxRspTime", REQUEST_TIMEOUT.toSeconds());
        setUnlessSet("jdk.httpserver.maxConnections", CONNECTIONS_MAX);
    }

    private final HostPort address;
    private final HttpServer server;
    private final ThreadPoolExecutor threads;
    private final SortedMap<String, Function<HttpCaller, PageResponse>> pages;

    private HttpListener(
            HostPort address,
            HttpServer server,
            ThreadPoolExecutor threads,
            SortedMap<String, Function<HttpCaller, PageResponse>> pages) {
        this.address = address;
        this.server = server;
        this.threads = threads;
        this.pages = pages;
    }

    private static void setUnlessSet(String property, long value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, Long.toString(value));
        }
    }

    /**
     * Opens the port. The caller owns the listener.
     *
     * @param pages by path
     * @throws IOException naming address, setting and remedy if the port cannot be opened
     */
    public static HttpListener listen(HostPort address, SortedMap<String, Function<HttpCaller, PageResponse>> pages)
            throws IOException {
        return listen(address, "HTTP", HttpServer.create(), pages);
    }

    /**
     * Opens the port with TLS.
     *
     * @param engines creates a configured engine for each connection
     */
    public static HttpListener listen(
            HostPort address, Supplier<SSLEngine> engines, SortedMap<String, Function<HttpCaller, PageResponse>> pages)
            throws IOException {
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(new ReloadingSslContext(engines)) {
            @Override
            public void configure(HttpsParameters parameters) {
                parameters.setSSLParameters(engines.get().getSSLParameters());
            }
        });
        return listen(address, "HTTPS", server, pages);
    }

    private static HttpListener listen(
            HostPort address,
            String name,
            HttpServer server,
            SortedMap<String, Function<HttpCaller, PageResponse>> pages)
            throws IOException {
        try {
            server.bind(socketAddress(address), BACKLOG);
        } catch (IOException notBound) {
            server.stop(0);
            throw new IOException(
                    "cannot listen on " + address + " (setting listeners, " + name + "): " + notBound.getMessage()
                            + "; stop the process that uses the port, or choose another one",
                    notBound);
        }
        HttpListener listener = new HttpListener(address, server, threads(address), new TreeMap<>(pages));
        server.createContext("/", listener::handle);
        server.setExecutor(listener.threads);
        server.start();
        return listener;
    }

    private static InetSocketAddress socketAddress(HostPort address) {
        return address.host().equals("*")
                ? new InetSocketAddress(address.port())
                : new InetSocketAddress(address.host(), address.port());
    }

    private static ThreadPoolExecutor threads(HostPort address) {
        AtomicInteger count = new AtomicInteger();
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                THREADS, THREADS, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(WAITING_MAX), task -> {
                    Thread thread = new Thread(task, "http-" + address.port() + "-" + count.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            PageResponse response = respond(
                    exchange.getRequestMethod(), exchange.getRequestURI().getPath(), callerOf(exchange));
            if (response.status() == 401) {
                exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"flotilla\", charset=\"UTF-8\"");
            }
            if (response.status() == 405) {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            }
            exchange.getResponseHeaders().set("Content-Type", response.contentType());
            byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
            if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.sendResponseHeaders(response.status(), -1);
            } else {
                exchange.sendResponseHeaders(response.status(), body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private static HttpCaller callerOf(HttpExchange exchange) {
        return new HttpCaller(
                exchange.getRemoteAddress().getAddress().getHostAddress(),
                exchange instanceof HttpsExchange encrypted ? Optional.of(encrypted.getSSLSession()) : Optional.empty(),
                Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization")));
    }

    private PageResponse respond(String method, String path, HttpCaller caller) {
        Function<HttpCaller, PageResponse> page = pages.get(path);
        if (page == null) {
            return new PageResponse(
                    404,
                    PageResponse.PLAIN_TEXT,
                    "there is no " + path + "; request one of\n" + String.join("\n", pages.keySet()) + "\n");
        }
        if (!METHODS.contains(method)) {
            return new PageResponse(405, PageResponse.PLAIN_TEXT, path + " takes GET and HEAD, not " + method + "\n");
        }
        try {
            return page.apply(caller);
        } catch (RuntimeException bug) { // the client must learn that something is wrong
            LOG.error("could not render a page path={}", path, bug);
            return new PageResponse(
                    500, PageResponse.PLAIN_TEXT, "internal error: " + bug + "; the broker's log has the cause\n");
        }
    }

    /** Where it listens. */
    public HostPort address() {
        return address;
    }

    /** Closes the port and aborts responses in progress. May be called twice. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}

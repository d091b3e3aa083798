package io.flotilla.archive.store.s3;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A strict S3 on loopback, with ten keys in a page. It also serves the three credential services below {@code /aws/}. */
final class MockS3 implements AutoCloseable {
    record Failure(int status, String code) {}

    private static final int PAGE = 10;
    private static final String EXPIRY = "2099-01-01T00:00:00Z";

    final Queue<Failure> failures = new ConcurrentLinkedQueue<>();
    final List<String> accessKeys = new CopyOnWriteArrayList<>();
    private final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    MockS3() throws IOException {
        server.createContext("/bucket", this::serve);
        server.createContext("/", MockS3::serveCredentials);
        server.start();
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private static void serveCredentials(HttpExchange call) throws IOException {
        String path = call.getRequestURI().getPath();
        String key = path.startsWith("/latest") ? "instance" : "container";
        String text = path.endsWith("/token") || path.endsWith("credentials/")
                ? "role"
                : "{\"AccessKeyId\":\"" + key + "\",\"SecretAccessKey\":\"s\",\"Token\":\"t\",\"Expiration\":\""
                        + EXPIRY + "\"}";
        if (call.getRequestMethod().equals("POST")) {
            text =
                    "<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials><AccessKeyId>web-identity"
                            + "</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Expiration>"
                            + EXPIRY
                            + "</Expiration></Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>";
        }
        respond(call, 200, text);
    }

    private void serve(HttpExchange call) throws IOException {
        byte[] body = call.getRequestBody().readAllBytes();
        String authorization = call.getRequestHeaders().getFirst("Authorization");
        accessKeys.add(authorization.replaceAll(".*Credential=([^/]*).*", "$1"));
        boolean newer = call.getRequestHeaders().keySet().stream()
                .anyMatch(name -> name.matches("(?i)x-amz-(.*checksum.*|trailer|decoded-content-length)"));
        Failure failure = newer ? new Failure(501, "NotImplemented") : failures.poll();
        String key = call.getRequestURI().getPath().replaceFirst("/bucket/?", "");
        if (failure != null) {
            respond(
                    call,
                    failure.status,
                    "<Error><Code>" + failure.code + "</Code><Message>" + authorization + "</Message></Error>");
            return;
        }
        switch (key.isEmpty() ? "LIST" : call.getRequestMethod()) {
            case "LIST" -> list(call);
            case "PUT" -> {
                objects.put(key, body);
                respond(call, call.getRequestHeaders().containsKey("Content-MD5") ? 200 : 400, "");
            }
            case "DELETE" -> {
                objects.remove(key);
                respond(call, 204, "");
            }
            default -> get(call, objects.get(key));
        }
    }

    private static void get(HttpExchange call, byte @Nullable [] object) throws IOException {
        String range = call.getRequestHeaders().getFirst("Range");
        if (object == null) {
            respond(call, 404, "<Error><Code>NoSuchKey</Code></Error>");
        } else if (range == null) {
            respond(call, 200, object);
        } else {
            String[] ends = range.substring("bytes=".length()).split("-", -1);
            respond(
                    call,
                    206,
                    Arrays.copyOfRange(
                            object, Integer.parseInt(ends[0]), Math.min(object.length, Integer.parseInt(ends[1]) + 1)));
        }
    }

    private void list(HttpExchange call) throws IOException {
        Map<String, String> query = Arrays.stream(
                        call.getRequestURI().getQuery().split("&"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair.length > 1 ? pair[1] : ""));
        String prefix = query.getOrDefault("prefix", "");
        List<String> keys = objects.tailMap(query.getOrDefault("continuation-token", ""), false).keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .limit(PAGE)
                .toList();
        String items = keys.stream()
                .map(key -> query.containsKey("delimiter")
                        ? "<CommonPrefixes><Prefix>" + key.substring(0, key.indexOf('/', prefix.length()) + 1)
                                + "</Prefix></CommonPrefixes>"
                        : "<Contents><Key>" + key + "</Key><Size>" + objects.getOrDefault(key, new byte[0]).length
                                + "</Size></Contents>")
                .distinct()
                .collect(Collectors.joining());
        String more = keys.size() < PAGE
                ? ""
                : "<IsTruncated>true</IsTruncated><NextContinuationToken>" + keys.get(PAGE - 1)
                        + "</NextContinuationToken>";
        respond(call, 200, "<ListBucketResult>" + items + more + "</ListBucketResult>");
    }

    private static void respond(HttpExchange call, int status, String body) throws IOException {
        respond(call, status, body.getBytes(StandardCharsets.UTF_8));
    }

    private static void respond(HttpExchange call, int status, byte[] body) throws IOException {
        call.getRequestBody().readAllBytes();
        call.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        try (OutputStream out = call.getResponseBody()) {
            if (body.length > 0) {
                out.write(body);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

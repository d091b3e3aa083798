package io.flotilla.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** A response to a request that was written byte for byte, because HTTP clients do not let a caller choose the Host. */
record RawHttp(int status, String headers, String body) {
    /** @param changed replaces the headers that the console's own page would send; an empty value removes one */
    static RawHttp send(int port, String method, String target, Map<String, String> changed, String body)
            throws IOException {
        Map<String, String> headers = new HashMap<>(Map.of(
                "Host",
                "127.0.0.1:" + port,
                "X-Flotilla-Console",
                "1",
                "Content-Type",
                "application/json",
                "Connection",
                "close",
                "Content-Length",
                Integer.toString(body.getBytes(UTF_8).length)));
        headers.putAll(changed);
        headers.values().removeIf(String::isEmpty);
        StringBuilder request = new StringBuilder(method + " " + target + " HTTP/1.1\r\n");
        headers.forEach(
                (name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write((request + "\r\n" + body).getBytes(UTF_8));
            String[] response = new String(socket.getInputStream().readAllBytes(), UTF_8).split("\r\n\r\n", 2);
            return new RawHttp(
                    Integer.parseInt(response[0].split(" ")[1]), response[0].toLowerCase(Locale.ROOT), response[1]);
        }
    }

    static RawHttp get(Console console, String target) throws IOException {
        return send(console.port(), "GET", target, Map.of(), "");
    }

    static RawHttp post(Console console, String target, String body) throws IOException {
        return send(console.port(), "POST", target, Map.of(), body);
    }
}

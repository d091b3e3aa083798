package io.flotilla.broker;

import io.flotilla.protocol.address.HostPort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/**
 * A response from a broker's HTTP port.
 *
 * @param status the HTTP status code
 */
public record Page(int status, String body) {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    /** @param path of one of its pages */
    public static Page of(Broker broker, String path) throws IOException, InterruptedException {
        return of(broker.http().orElseThrow(), path);
    }

    public static Page of(HostPort http, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + http + path);
        HttpResponse<String> response =
                CLIENT.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        return new Page(response.statusCode(), response.body());
    }

    /** The value of a metric, its labels included in {@code series}. */
    public double value(String series) {
        return body.lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + series + " in\n" + body));
    }
}

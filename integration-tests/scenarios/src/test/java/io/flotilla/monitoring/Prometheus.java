package io.flotilla.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.flotilla.broker.ports.FreePorts;
import io.flotilla.protocol.address.HostPort;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** A Prometheus server on the loopback address that scrapes brokers every second. */
final class Prometheus implements AutoCloseable {
    private static final String PROGRAM = "prometheus";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private final HttpClient http = HttpClient.newHttpClient();
    private final Process process;
    private final String address;

    private Prometheus(Process process, String address) {
        this.process = process;
        this.address = address;
    }

    static boolean isInstalled() {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, PROGRAM)));
    }

    /** Starts the server without waiting for it. The caller owns it. */
    static Prometheus start(Path directory, List<HostPort> brokers, Path rules) throws IOException {
        Path config = Files.writeString(directory.resolve("prometheus.yml"), """
                global: {scrape_interval: 1s}
                rule_files: ['%s']
                scrape_configs:
                  - job_name: flotilla
                    static_configs:
                      - targets: %s
                """.formatted(
                        rules.toAbsolutePath(),
                        brokers.stream().map(broker -> "'" + broker + "'").toList()));
        String address = "127.0.0.1:" + FreePorts.ofProcess().find(1, Set.of()).get(0);
        Process process = new ProcessBuilder(
                        PROGRAM,
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + directory.resolve("tsdb"),
                        "--web.listen-address=" + address)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start();
        return new Prometheus(process, address);
    }

    /** Returns the expressions of the alert rules. */
    List<String> alertExpressions() throws IOException, InterruptedException {
        return get("rules").getAsJsonArray("groups").asList().stream()
                .flatMap(group -> group.getAsJsonObject().getAsJsonArray("rules").asList().stream())
                .map(rule -> rule.getAsJsonObject().get("query").getAsString())
                .toList();
    }

    /** Returns how many series with a numeric value a query yields. */
    int count(String query) throws IOException, InterruptedException {
        return (int) get("query?query=" + URLEncoder.encode(query, UTF_8)).getAsJsonArray("result").asList().stream()
                .filter(series -> !series.getAsJsonObject()
                        .getAsJsonArray("value")
                        .get(1)
                        .getAsString()
                        .equals("NaN"))
                .count();
    }

    private JsonObject get(String call) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/api/v1/" + call))
                .timeout(REQUEST_TIMEOUT)
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(call + " failed with " + response.statusCode() + ": " + response.body());
        }
        return JsonParser.parseString(response.body()).getAsJsonObject().getAsJsonObject("data");
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}

package io.flotilla.chaos.fault;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Fetches a broker's metrics. */
public final class MetricsPage {
    private MetricsPage() {}

    /**
     * Returns the page as the broker wrote it.
     *
     * @param address {@code host:port} of its HTTP listener
     * @param timeout for the connection, and for each read
     */
    public static String read(String address, Duration timeout) throws IOException {
        URLConnection page =
                URI.create("http://" + address + "/metrics").toURL().openConnection();
        page.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
        page.setReadTimeout(Math.toIntExact(timeout.toMillis()));
        try (InputStream text = page.getInputStream()) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

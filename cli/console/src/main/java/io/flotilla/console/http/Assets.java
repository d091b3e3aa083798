package io.flotilla.console.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** The files of the pages, from the class path. */
final class Assets {
    private static final String OWN = "/io/flotilla/console/web";
    private static final String PREACT = "/META-INF/resources/webjars/preact/10.27.2";
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist";
    private static final Pattern OWN_PATH = Pattern.compile("(/[a-z]+)?/[a-z-]+\\.(js|css|svg)");

    private static final Map<String, String> NAMED = Map.of(
            "/", OWN + "/index.html",
            "/vendor/preact.js", PREACT + "/dist/preact.umd.js",
            "/vendor/hooks.js", PREACT + "/hooks/dist/hooks.umd.js",
            "/vendor/uplot.js", UPLOT + "/uPlot.iife.min.js",
            "/vendor/uplot.css", UPLOT + "/uPlot.min.css");

    private static final Map<String, String> TYPES = Map.of(
            "html",
            "text/html; charset=utf-8",
            "js",
            "text/javascript; charset=utf-8",
            "css",
            "text/css; charset=utf-8",
            "svg",
            "image/svg+xml");

    private Assets() {}

    static Response find(String path) throws IOException {
        String resource = OWN_PATH.matcher(path).matches() ? NAMED.getOrDefault(path, OWN + path) : NAMED.get(path);
        try (InputStream file = resource == null ? null : Assets.class.getResourceAsStream(resource)) {
            if (resource == null || file == null) {
                throw HttpError.notFound("there is no such page; start at /");
            }
            return new Response(
                    200,
                    Objects.requireNonNull(TYPES.get(resource.substring(resource.lastIndexOf('.') + 1))),
                    file.readAllBytes());
        }
    }
}

package io.flotilla.cli.output;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints objects to stdout in the requested format. */
public final class Printer {
    /** {@code apiVersion} of every JSON document: fields are added under it, never renamed or removed. */
    public static final String API_VERSION = "flotilla/v1";

    private final PrintStream out;
    private final OutputFormat format;

    public Printer(PrintStream out, OutputFormat format) {
        this.out = out;
        this.format = format;
    }

    /** Prints a list of objects, in order. */
    public <T> void list(View<T> view, List<T> items) {
        switch (format) {
            case TABLE -> Table.lines(view.columns(), items).forEach(this::line);
            case JSON -> {
                Map<String, Object> document = envelope(view.name() + "List");
                document.put("items", items.stream().map(view.fields()).toList());
                line(Json.pretty(document));
            }
            case JSONL -> items.forEach(item -> line(Json.compact(view.fields().apply(item))));
            case NAME -> items.forEach(item -> line(view.nameOf().apply(item)));
        }
        out.flush();
    }

    /** Prints one object with its details. */
    public <T> void show(View<T> view, T item) {
        switch (format) {
            case TABLE -> {
                Table.lines(view.columns(), List.of(item)).forEach(this::line);
                view.details().apply(item).forEach(this::line);
            }
            case JSON -> {
                Map<String, Object> document = envelope(view.name());
                document.putAll(view.fields().apply(item));
                line(Json.pretty(document));
            }
            case JSONL -> line(Json.compact(view.fields().apply(item)));
            case NAME -> line(view.nameOf().apply(item));
        }
        out.flush();
    }

    private void line(String text) {
        // Not println: output is the same bytes on every platform.
        out.print(text);
        out.print('\n');
    }

    private static Map<String, Object> envelope(String kind) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("apiVersion", API_VERSION);
        document.put("kind", kind);
        return document;
    }
}

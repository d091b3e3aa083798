package io.flotilla.cli.client;

import static io.flotilla.cli.output.Escaping.printable;

import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.View;
import io.flotilla.client.ClientSummary;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** How client connections are printed. */
final class ClientViews {
    static final View<Connection> CONNECTION = View.plain(
            "Client",
            Connection::address,
            ClientViews::fields,
            List.of(
                    Column.number("BROKER", Connection::brokerId),
                    Column.text("PROTOCOL", row -> cell(row.client().protocol())),
                    Column.text("ADDRESS", Connection::address),
                    Column.text("CLIENT-ID", row -> cell(row.client().clientId())),
                    Column.text("USER", row -> cell(row.client().user().orElse(""))),
                    Column.text("TLS", row -> row.client().tls() ? "yes" : "no"),
                    Column.text("STATE", row -> row.client()
                            .closedAgo()
                            .map(ago -> "closed " + text(ago) + " ago")
                            .orElse("open")),
                    Column.text(
                            "WOULD-BE-REFUSED",
                            row -> cell(String.join("; ", row.client().refusals())))));

    /** A connection and the broker that reported it. */
    record Connection(int brokerId, ClientSummary client) {
        String address() {
            String host = printable(client.host());
            return client.port() == 0 ? host : (host.contains(":") ? "[" + host + "]" : host) + ":" + client.port();
        }
    }

    private ClientViews() {}

    /** Formats whole seconds in a form that {@code WaitTime} reads, such as {@code 26h3m}. */
    static String text(Duration time) {
        return Duration.ofSeconds(time.toSeconds()).toString().substring(2).toLowerCase(Locale.ROOT);
    }

    private static String cell(String text) {
        return text.isEmpty() ? "-" : printable(text);
    }

    @SuppressWarnings("NullAway") // the tree holds null for JSON's null
    private static Map<String, Object> fields(Connection row) {
        ClientSummary client = row.client();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("brokerId", row.brokerId());
        fields.put("protocol", client.protocol());
        fields.put("host", client.host());
        fields.put("port", client.port() == 0 ? null : client.port());
        fields.put("clientId", client.clientId());
        fields.put("user", client.user().orElse(null));
        fields.put("tls", client.tls());
        fields.put("closedAgoMillis", client.closedAgo().map(Duration::toMillis).orElse(null));
        fields.put("refusals", client.refusals());
        return fields;
    }
}

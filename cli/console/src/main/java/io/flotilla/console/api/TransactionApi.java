package io.flotilla.console.api;

import io.flotilla.client.OpenTransaction;
import io.flotilla.client.TransactionAdmin;
import io.flotilla.client.TransactionDescription;
import io.flotilla.console.http.Request;
import io.flotilla.console.login.Viewer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Open and hanging transactions. */
public final class TransactionApi {
    private record Transactions(Listing<TransactionDescription> open, int omitted, List<OpenTransaction> hanging) {}

    private TransactionApi() {}

    public static Object list(Viewer viewer, Request request) {
        TransactionAdmin.Listing listing = viewer.client().transactions().list(false);
        Comparator<TransactionDescription> byAge =
                Comparator.comparing(transaction -> transaction.openFor().orElse(Duration.ZERO));
        return new Transactions(
                Listing.of(
                        listing.transactions().stream(),
                        request,
                        TransactionDescription::id,
                        byAge.reversed(),
                        Map.of("id", Comparator.comparing(TransactionDescription::id), "age", byAge)),
                listing.omittedCount(),
                listing.hanging().stream().limit(Listing.PAGE_ROWS).toList());
    }

    public static Object show(Viewer viewer, Request request) {
        return viewer.client().transactions().describe(request.text("id"));
    }
}

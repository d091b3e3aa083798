package io.flotilla.console.api;

import io.flotilla.cli.operation.OperationViews;
import io.flotilla.client.OperationState;
import io.flotilla.console.http.Request;
import io.flotilla.console.login.Viewer;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Long-running operations. */
public final class OperationApi {
    private record OperationRow(
            String id,
            String job,
            OperationState state,
            Instant startedAt,
            Optional<Instant> endedAt,
            int partitionsAtStart,
            int partitionsRemaining,
            String message) {}

    private OperationApi() {}

    public static Object list(Viewer viewer, Request request) {
        Stream<OperationRow> rows = viewer.client().admin().operations().stream()
                .map(operation -> new OperationRow(
                        operation.id(),
                        OperationViews.job(operation),
                        operation.state(),
                        operation.startedAt(),
                        operation.endedAt(),
                        operation.partitionsAtStart(),
                        operation.partitionsRemaining(),
                        operation.message()));
        return Listing.of(
                rows,
                request,
                OperationRow::job,
                Comparator.comparing((OperationRow row) -> row.endedAt().isPresent())
                        .thenComparing(OperationRow::startedAt, Comparator.reverseOrder()),
                Map.of());
    }
}

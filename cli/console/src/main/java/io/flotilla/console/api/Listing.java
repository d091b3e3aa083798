package io.flotilla.console.api;

import io.flotilla.console.http.Request;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One page of a list, which the server filters and sorts.
 *
 * @param total the rows that match the filter
 * @param page from 0
 */
record Listing<T>(List<T> rows, int total, int page, int pageCount) {
    static final int PAGE_ROWS = 100;

    /**
     * Applies the parameters {@code filter}, {@code sort} and {@code page}.
     *
     * @param text what the filter searches, in any letter case
     * @param worstFirst the order without {@code sort}, and among equal rows
     * @param orders by the value of {@code sort}, which reverses one with a leading minus
     */
    static <T> Listing<T> of(
            Stream<T> all,
            Request request,
            Function<T, String> text,
            Comparator<T> worstFirst,
            Map<String, Comparator<T>> orders) {
        String filter = request.optional("filter").orElse("").toLowerCase(Locale.ROOT);
        Comparator<T> order = request.optional("sort")
                .flatMap(sort -> sort.startsWith("-")
                        ? Optional.ofNullable(orders.get(sort.substring(1))).map(Comparator::reversed)
                        : Optional.ofNullable(orders.get(sort)))
                .map(chosen -> chosen.thenComparing(worstFirst))
                .orElse(worstFirst);
        List<T> rows = all.filter(row -> filter.isEmpty()
                        || text.apply(row).toLowerCase(Locale.ROOT).contains(filter))
                .sorted(order)
                .toList();
        int pageCount = Math.max(1, (rows.size() + PAGE_ROWS - 1) / PAGE_ROWS);
        int page = request.optional("page").isEmpty() ? 0 : Math.min(request.integer("page"), pageCount - 1);
        return new Listing<>(
                rows.subList(page * PAGE_ROWS, Math.min(rows.size(), (page + 1) * PAGE_ROWS)),
                rows.size(),
                page,
                pageCount);
    }

    /** For a list that is sorted by the text that its filter searches. */
    static <T> Listing<T> of(Stream<T> all, Request request, Function<T, String> text) {
        return of(all, request, text, Comparator.comparing(text), Map.of());
    }

    /** Orders by a number, with unknown ones lowest. */
    static <T> Comparator<T> byNumber(Function<T, OptionalLong> number) {
        return Comparator.comparingLong(row -> number.apply(row).orElse(-1));
    }

    /** Completes the rows of this page, which would be too much work for all rows. */
    <R> Listing<R> map(Function<T, R> complete) {
        return new Listing<>(rows.stream().map(complete).toList(), total, page, pageCount);
    }
}

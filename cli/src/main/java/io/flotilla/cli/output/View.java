package io.flotilla.cli.output;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * How one type of object is printed in each output format.
 *
 * @param name    the {@code kind} field of a JSON document; a list appends {@code List} to it
 * @param nameOf  what {@code -o name} prints
 * @param fields  the fields of the JSON object, in order. Values are strings, numbers, booleans, nulls,
 *     {@link java.time.Instant}s, and lists and maps of these.
 * @param columns the columns of the table
 * @param details the lines printed after the row of a single object, for example a topic's partitions
 */
public record View<T>(
        String name,
        Function<T, String> nameOf,
        Function<T, Map<String, Object>> fields,
        List<Column<T>> columns,
        Function<T, List<String>> details) {

    public static <T> View<T> plain(
            String name, Function<T, String> nameOf, Function<T, Map<String, Object>> fields, List<Column<T>> columns) {
        return new View<>(name, nameOf, fields, columns, item -> List.of());
    }
}

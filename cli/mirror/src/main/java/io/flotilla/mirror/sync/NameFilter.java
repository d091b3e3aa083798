package io.flotilla.mirror.sync;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Selects topics or groups by regular expressions, each of which must match the whole name.
 *
 * @param include empty for all names that do not begin with two underscores, as those of internal topics do
 */
public record NameFilter(List<Pattern> include, List<Pattern> exclude) {
    public static final NameFilter ALL = new NameFilter(List.of(), List.of());

    public NameFilter {
        include = List.copyOf(include);
        exclude = List.copyOf(exclude);
    }

    public boolean selects(String name) {
        return (include.isEmpty() ? !name.startsWith("__") : matches(include, name)) && !matches(exclude, name);
    }

    private static boolean matches(List<Pattern> patterns, String name) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(name).matches());
    }
}

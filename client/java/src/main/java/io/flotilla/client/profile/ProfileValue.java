package io.flotilla.client.profile;

import java.nio.file.Path;
import java.util.Optional;
import lombok.With;

/**
 * A profile value and where it was set.
 *
 * @param origin that place, for messages: a key with its line and file, a variable, or an option
 * @param file the profile file, if it came from one
 * @param warning a warning that the text may not be what its writer meant
 */
@With
record ProfileValue(String text, String origin, Optional<Path> file, Optional<String> warning) {
    ProfileValue(String text, String origin, Optional<Path> file) {
        this(text, origin, file, Optional.empty());
    }

    /**
     * Interprets the value as a path. A relative path is relative to the profile's directory, and {@code ~/} is the
     * home directory.
     */
    Path path(Path home) {
        if (text.startsWith("~/")) {
            return home.resolve(text.substring(2));
        }
        return file.map(profile -> profile.resolveSibling(text)).orElseGet(() -> Path.of(text));
    }

    IllegalArgumentException error(String problem) {
        return new IllegalArgumentException(origin + " " + problem);
    }

    /** Omits the text, which may be a password. */
    @Override
    public String toString() {
        return origin;
    }
}

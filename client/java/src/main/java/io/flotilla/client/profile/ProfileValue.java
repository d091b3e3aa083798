package io.flotilla.client.profile;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A value remembers where it was written.
 *
 * @param origin names that place in messages: a key with its line and file, a variable, or an option
 * @param file   the profile that has it, if one does
 */
record ProfileValue(String text, String origin, Optional<Path> file) {

    /** Takes the value for a file: a relative one lies beside its profile, and {@code ~/} is the home. */
    Path path(Path home) {
        if (text.startsWith("~/")) {
            return home.resolve(text.substring(2));
        }
        return file.map(profile -> profile.resolveSibling(text)).orElseGet(() -> Path.of(text));
    }

    IllegalArgumentException wrong(String complaint) {
        return new IllegalArgumentException(origin + " " + complaint);
    }

    /** Leaves the text out, which may be a password. */
    @Override
    public String toString() {
        return origin;
    }
}

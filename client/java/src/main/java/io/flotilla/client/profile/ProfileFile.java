package io.flotilla.client.profile;

import io.flotilla.protocol.text.NearestName;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** This class reads the lines of a profile. They have no escapes and no continuation, unlike those of Java's properties. */
final class ProfileFile {
    /** Only such a key is repeated in a message: another one may be a password that has lost its key. */
    private static final Pattern DOTTED_WORDS = Pattern.compile("[a-z]+(\\.[a-z]+)+");

    private ProfileFile() {}

    static Map<ProfileKey, ProfileValue> read(Path file) {
        Map<ProfileKey, ProfileValue> values = new EnumMap<>(ProfileKey.class);
        List<String> lines = TextFile.read("profile", file).lines().toList();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1).strip();
            if (line.isEmpty() || line.startsWith("#") || line.startsWith("!")) {
                continue;
            }
            String place = "line " + number + " of " + file;
            int equals = line.indexOf('=');
            if (equals < 0) {
                throw new IllegalArgumentException(place + " has no '='; write key=value, or # before a comment");
            }
            ProfileKey key = key(line.substring(0, equals).strip(), place);
            ProfileValue value = new ProfileValue(
                    line.substring(equals + 1).strip(), key.text() + " in " + place, Optional.of(file));
            if (value.text().isEmpty()) {
                throw value.wrong("has no value; give it one, or remove the line");
            }
            ProfileValue before = values.put(key, value);
            if (before != null) {
                throw value.wrong("repeats " + before.origin() + "; remove one of them");
            }
        }
        return values;
    }

    private static ProfileKey key(String name, String place) {
        return ProfileKey.named(name).orElseThrow(() -> {
            List<String> known =
                    Arrays.stream(ProfileKey.values()).map(ProfileKey::text).toList();
            String which = DOTTED_WORDS.matcher(name).matches() ? "the unknown key '" + name + "'" : "an unknown key";
            String remedy = NearestName.of(name, known)
                    .map(near -> "did you mean '" + near + "'?")
                    .orElse("a profile has " + String.join(", ", known));
            return new IllegalArgumentException(place + " has " + which + "; " + remedy);
        });
    }
}

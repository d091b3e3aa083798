package io.flotilla.metadata.setting;

import io.flotilla.protocol.text.UnclearText;
import java.util.Optional;
import java.util.OptionalLong;

/** The values that a setting can have. All are stored as text. */
public sealed interface SettingValues permits Quantity, TextValues {
    TextValues.Type type();

    /** Returns the values as the manual lists them, such as "1 to 17". */
    String description();

    /**
     * Returns the stored form of what a user wrote.
     *
     * @throws UnclearText if it cannot be parsed
     */
    String normalize(String written);

    /** Returns why a value in its stored form is invalid, if it is. The message lacks only the setting's name. */
    Optional<String> validate(String value);

    /** Reads a stored integer. Returns empty if it counts as not set. */
    OptionalLong number(String value);
}

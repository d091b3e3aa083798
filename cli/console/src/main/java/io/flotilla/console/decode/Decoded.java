package io.flotilla.console.decode;

import java.util.Optional;

/**
 * Bytes as text.
 *
 * @param size of all the bytes
 * @param truncated whether the text shows only the first of them
 * @param problem why they are shown as hexadecimal instead
 */
public record Decoded(Format format, String text, int size, boolean truncated, Optional<String> problem) {}

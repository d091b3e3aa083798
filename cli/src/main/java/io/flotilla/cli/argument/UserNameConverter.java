package io.flotilla.cli.argument;

import picocli.CommandLine.ITypeConverter;

/**
 * Parses a user name. Also accepts Kafka's principal syntax: {@code User:ann} means {@code ann}, since a name never
 * contains a colon.
 */
public final class UserNameConverter implements ITypeConverter<String> {
    private static final String KAFKAS_PREFIX = "User:";

    @Override
    public String convert(String text) {
        return text.startsWith(KAFKAS_PREFIX) ? text.substring(KAFKAS_PREFIX.length()) : text;
    }
}

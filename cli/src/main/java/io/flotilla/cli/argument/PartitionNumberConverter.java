package io.flotilla.cli.argument;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a partition number, 0 or greater. The cluster checks whether the topic has that partition. */
public final class PartitionNumberConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
        try {
            int number = Integer.parseInt(text.strip());
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below, with the same message as a negative number.
        }
        throw new TypeConversionException("'" + text + "' is not a partition; they are numbered from 0");
    }
}

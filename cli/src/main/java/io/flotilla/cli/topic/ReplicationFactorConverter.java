package io.flotilla.cli.topic;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a replication factor. The cluster checks whether it has enough brokers. */
final class ReplicationFactorConverter implements ITypeConverter<Integer> {
    /** No cluster allows more. */
    private static final int MAX = 15;

    @Override
    public Integer convert(String text) {
        try {
            int count = Integer.parseInt(text.strip());
            if (count >= 1 && count <= MAX) {
                return count;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below, with the same message as a number out of range.
        }
        throw new TypeConversionException("a partition has 1 to " + MAX + " replicas, not '" + text
                + "'; three survive one failure, five survive two");
    }
}

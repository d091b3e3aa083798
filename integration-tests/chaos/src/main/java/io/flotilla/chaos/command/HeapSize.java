package io.flotilla.chaos.command;

import io.flotilla.protocol.text.SizeText;
import io.flotilla.protocol.text.UnclearText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts a heap size such as {@code 512MiB} or {@code 1GiB} to MiB. A plain number is in MiB. */
final class HeapSize implements ITypeConverter<Integer> {
    private static final long MIB = 1L << 20;

    @Override
    public Integer convert(String text) {
        long size = read(text);
        long mib = text.strip().matches("[0-9]+") ? size : size / MIB;
        if (mib < 1 || mib > Integer.MAX_VALUE) {
            throw new TypeConversionException(
                    "'" + text + "' is not a heap size; write a number of MiB, or a size such as 512MiB");
        }
        return (int) mib;
    }

    private static long read(String text) {
        try {
            return SizeText.parse(text);
        } catch (UnclearText unclear) {
            throw new TypeConversionException(unclear.getMessage());
        }
    }
}

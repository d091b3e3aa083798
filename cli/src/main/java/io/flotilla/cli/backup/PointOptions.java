package io.flotilla.cli.backup;

import io.flotilla.client.BackupAdmin;
import io.flotilla.protocol.text.MomentText;
import io.flotilla.protocol.text.UnclearText;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that select an earlier restore point than the newest complete one. */
final class PointOptions {
    @Option(
            names = "--point",
            paramLabel = "NUMBER",
            description = "The point with this number, even if it is partial.")
    private @Nullable Long number;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "The newest complete point at or before this time, such as 2027-01-04T09:30:00Z or -2h.")
    private @Nullable Instant time;

    static final class TimeConverter implements ITypeConverter<Instant> {
        @Override
        public Instant convert(String text) {
            try {
                return MomentText.parse(text, Instant.now());
            } catch (UnclearText unclear) {
                throw new TypeConversionException(unclear.getMessage());
            }
        }
    }

    /** Returns why the options cannot be used together, if they cannot. */
    Optional<String> conflict() {
        return number != null && time != null
                ? Optional.of("--point and --at are mutually exclusive")
                : Optional.empty();
    }

    BackupAdmin.Selector in(BackupAdmin.Selector where) {
        return number != null ? where.numbered(number) : time != null ? where.asOf(time) : where;
    }
}

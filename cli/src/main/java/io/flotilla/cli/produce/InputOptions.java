package io.flotilla.cli.produce;

import io.flotilla.cli.input.InputEncoding;
import io.flotilla.cli.input.InputFormat;
import io.flotilla.cli.input.KeySeparator;
import io.flotilla.cli.input.RecordReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the input of {@code produce} and control how lines become keys and values. */
final class InputOptions {

    @Option(names = "--file", paramLabel = "FILE", description = "Read lines from this file instead of stdin.")
    private @Nullable Path file;

    @Option(
            names = "--input-format",
            paramLabel = "FORMAT",
            defaultValue = "lines",
            description =
                    "What a line is: lines, the default, for a value; jsonl or json for a record as `flotilla consume`"
                            + " prints it in those formats or `kcat -J` does, with its key, headers and timestamp.")
    private InputFormat format;

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description = "Use this key for every record.")
    private @Nullable String key;

    @Option(
            names = "--key-separator",
            paramLabel = "TEXT",
            description = "Split each line at the first occurrence of this text into key and value; '\\t' is a tab.")
    private @Nullable String keySeparator;

    @Option(
            names = "--require-key",
            description = "Stop at a line without the separator (default: produce it as a record without a key).")
    private boolean requireKey;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "Convert the input to UTF-8 from this encoding, such as windows-1252. The value bytes"
                    + " disables all detection and conversion.")
    private @Nullable String encoding;

    @Option(names = "--unquote", description = "Remove the quotes that spreadsheets put around cells.")
    private boolean unquote;

    @Option(
            names = "--skip-lines",
            paramLabel = "NUMBER",
            defaultValue = "0",
            description = "Skip this many lines at the start, such as a title or a header row.")
    private long skipLines;

    /**
     * Returns the options for the record reader.
     *
     * @throws IllegalArgumentException naming the invalid option
     */
    RecordReader.Options readerOptions() {
        if (key != null && keySeparator != null) {
            throw new IllegalArgumentException("--key and --key-separator are mutually exclusive");
        }
        if (format.isJson() && (key != null || keySeparator != null || unquote)) {
            throw new IllegalArgumentException(
                    "--input-format jsonl takes keys and values from their fields; leave out --key, --key-separator and --unquote");
        }
        if (requireKey && keySeparator == null) {
            throw new IllegalArgumentException("--require-key requires --key-separator");
        }
        if (skipLines < 0) {
            throw new IllegalArgumentException("--skip-lines " + skipLines + " is negative");
        }
        if (file != null && (!Files.isReadable(file) || Files.isDirectory(file))) {
            throw new IllegalArgumentException("--file " + file + " is not a readable file");
        }
        return new RecordReader.Options(
                encoding == null ? InputEncoding.DEFAULT : InputEncoding.of(encoding),
                key == null ? null : key.getBytes(StandardCharsets.UTF_8),
                keySeparator == null ? null : KeySeparator.parse(keySeparator),
                requireKey,
                unquote,
                skipLines,
                format);
    }

    /** Opens the file if one was given, and otherwise returns stdin. The caller closes the stream. */
    InputStream open(InputStream stdin) throws IOException {
        return file == null ? stdin : Files.newInputStream(file);
    }
}

package io.flotilla.cli.produce;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.ShutdownHook;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.input.InputNotes;
import io.flotilla.cli.input.RecordLine;
import io.flotilla.cli.input.RecordReader;
import io.flotilla.cli.input.UnreadableInput;
import io.flotilla.cli.output.Escaping;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.ProducerSettings;
import io.flotilla.protocol.record.Compression;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "produce",
        description = {
            "Produce each line of stdin or of a file as a record.",
            "",
            "Each line becomes one record, byte for byte. Windows text is detected at the start of the"
                    + " input: a byte order mark is dropped, UTF-16 is converted to UTF-8, and if the first line"
                    + " ends in CR LF, the CR is removed from every line. Notes on stderr report these conversions"
                    + " and any input that looks like a mistake.",
            "",
            "The command returns when every record is fsynced on a majority of its partition's replicas."
                    + " It stops at the first failure and names its line, and the summary on stderr reports how many records were"
                    + " acknowledged."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  echo hello | flotilla produce orders",
            "  flotilla produce orders --file lines.txt --compression zstd",
            "  echo 'customer-7=paid' | flotilla produce orders --key-separator = -v",
            "  flotilla produce orders --file orders.tsv --key-separator '\\t' --skip-lines 1 --unquote",
            "  flotilla produce orders -k customer-7 -p 3 -o jsonl < lines.txt",
            "  flotilla produce orders --header source=import < lines.txt",
            "  flotilla consume orders --until end -o jsonl | flotilla produce copy --input-format jsonl"
        })
public final class Produce extends ClusterCommand {
    /** How long Ctrl-C waits for a pending read of the input, which never returns at a terminal. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

    /** How long Ctrl-C waits for in-flight records to be acknowledged. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    @Parameters(paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Mixin
    private InputOptions input;

    @Mixin
    private RecordOptions recordOptions;

    @Option(
            names = "--compression",
            paramLabel = "CODEC",
            defaultValue = "lz4",
            description = "Compression codec: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Compression compression;

    @Option(
            names = {"-v", "--verbose"},
            description = "Print each acknowledged record as TOPIC/PARTITION@OFFSET.")
    private boolean verbose;

    @Option(
            names = {"-q", "--quiet"},
            description = "Do not print notes or a summary on stderr.")
    private boolean quiet;

    private volatile boolean stopping;

    public Produce(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "produce to topic " + topic;
    }

    @Override
    protected Optional<String> requiredGrant() {
        return Optional.of("--produce " + Escaping.shellQuoted(topic));
    }

    @Override
    protected void checkArguments() {
        try {
            recordOptions.check(input.readerOptions().format());
        } catch (IllegalArgumentException malformed) {
            throw usageError(String.valueOf(malformed.getMessage()));
        }
    }

    @Override
    protected ExitCode run(ClusterClient cluster) throws IOException {
        var acknowledgementPrinter = new AcknowledgementPrinter(terminal().out(), format(), verbose, topic);
        try (InputStream in = input.open(terminal().in());
                Producer producer = cluster.producer(ProducerSettings.DEFAULT
                        .withCompression(compression)
                        .withDeliveryTimeout(requestTimeout())
                        .withBlockTimeout(requestTimeout()))) {
            RecordSender run = new RecordSender(producer, acknowledgementPrinter::accept);
            InputNotes notes = new InputNotes(terminal().err(), quiet);
            Summary summary = new Summary(run, notes);
            try (ShutdownHook ctrlC = ShutdownHook.install(() -> stopping = true, READ_TIMEOUT, () -> {
                producer.close(STOP_TIMEOUT);
                summary.print();
            })) {
                try {
                    sendLines(in, notes, run, acknowledgementPrinter);
                    run.finish();
                } finally { // before the shutdown hook is closed, which lets the process exit
                    acknowledgementPrinter.end();
                    summary.print();
                }
            }
        }
        return ExitCode.OK;
    }

    private void sendLines(
            InputStream in, InputNotes notes, RecordSender run, AcknowledgementPrinter acknowledgementPrinter)
            throws IOException {
        try {
            Function<RecordLine, ProducerRecord> toRecord = recordOptions.recordsOf(topic);
            RecordReader records = RecordReader.open(in, input.readerOptions(), notes);
            for (RecordLine record = records.next(); record != null && !stopping; record = records.next()) {
                run.send(toRecord.apply(record), records.lineNumber());
                if (acknowledgementPrinter.printsEach() && !records.hasNextWithoutWaiting()) {
                    // An interactive user is waiting for the acknowledgement.
                    run.finish();
                    acknowledgementPrinter.flush();
                }
            }
        } catch (UnreadableInput refused) {
            run.finish(); // the preceding records are still sent and counted
            throw new CommandFailed(new Failure(
                    "cannot " + task(), String.valueOf(refused.getMessage()), refused.remedy(), ExitCode.USAGE));
        }
    }

    /** The summary line on stderr. It is printed once, by the finishing command or by the shutdown hook. */
    private final class Summary {
        private final long startNanos = System.nanoTime();
        private final AtomicBoolean printed = new AtomicBoolean();
        private final RecordSender run;
        private final InputNotes notes;

        Summary(RecordSender run, InputNotes notes) {
            this.run = run;
            this.notes = notes;
        }

        void print() {
            if (!quiet && printed.compareAndSet(false, true)) {
                long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                terminal()
                        .err()
                        .println("acknowledged " + run.acknowledged() + " records of " + topic + " in " + millis + " ms"
                                + notes.summary());
            }
        }
    }
}

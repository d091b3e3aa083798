package io.flotilla.export;

import io.flotilla.broker.identity.ReadOnlyDirectory;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.PartitionNumberConverter;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.failure.Task;
import io.flotilla.cli.output.OutputOptions;
import io.flotilla.cli.output.RecordPattern;
import io.flotilla.cli.output.RecordPrinter;
import io.flotilla.client.TopicPartition;
import io.flotilla.raftlog.partition.export.ReplicaReader;
import io.flotilla.raftlog.partition.replica.StoredReplica;
import io.flotilla.raftlog.raft.StoredLog;
import io.flotilla.raftlog.raft.ratis.store.ReadOnlyStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla partition export}. */
@Command(
        name = "export",
        description = {
            "Print the records of a partition from a stopped broker's data directory.",
            "",
            "It needs no cluster and changes no file. Records that are not known to be committed are printed too, and"
                    + " named on stderr. Damaged records are skipped, and the exit code is then 1."
        },
        footerHeading = "%nExamples:%n",
        footer = "  flotilla partition export orders 0 --data /var/lib/flotilla -o jsonl")
public final class PartitionExport implements Callable<Integer>, Task {
    private static final int PROBLEMS_MAX = 100;

    private final Terminal terminal;
    private final Set<String> problems = new HashSet<>();

    @Spec
    private CommandSpec spec;

    @Mixin
    private OutputOptions output;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic's name or id.")
    private String topic;

    @Parameters(
            index = "1",
            paramLabel = "PARTITION",
            converter = PartitionNumberConverter.class,
            description = "The partition's number.")
    private int partition;

    @Option(names = "--data", required = true, paramLabel = "DIRECTORY", description = "The broker's data.dir.")
    private Path data;

    @Option(
            names = "--quarantined",
            paramLabel = "NAME",
            description = "Read this directory of quarantine/partitions instead of the current replica.")
    private @Nullable String quarantined;

    @Option(
            names = {"-f", "--format"},
            paramLabel = "FORMAT",
            defaultValue = "%v\\n",
            description = "The format of each record, as for consume (default: ${DEFAULT-VALUE}).")
    private String format;

    @Option(names = "--read-uncommitted", description = "Also print the records of open and aborted transactions.")
    private boolean readUncommitted;

    public PartitionExport(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public String task() {
        return "export partition " + topic + "-" + partition;
    }

    @Override
    public Integer call() throws IOException {
        RecordPrinter printer = new RecordPrinter(terminal.standardOutput(), output.format(), pattern());
        if (Files.notExists(data.resolve("partitions"))) {
            throw new CommandFailed(new Failure(
                    "cannot " + task(),
                    data + " has no directory 'partitions'",
                    "give a broker's data.dir with --data",
                    ExitCode.NOT_FOUND));
        }
        problems.clear();
        try (ReadOnlyDirectory directory = ReadOnlyDirectory.open(data)) {
            export(ReplicaFinder.find(directory, candidates(), topic, partition, this::note), printer);
        } catch (RecordExporter.PipeClosed closed) {
            return ExitCode.OK.number();
        }
        if (!problems.isEmpty()) {
            throw new CommandFailed(new Failure(
                    "cannot " + task() + " completely",
                    "records may be missing; see the warnings above",
                    "compare the output with an export from another broker",
                    ExitCode.FAILED));
        }
        return ExitCode.OK.number();
    }

    private RecordPattern pattern() {
        try {
            return RecordPattern.parse(format);
        } catch (IllegalArgumentException malformed) {
            throw new ParameterException(spec.commandLine(), malformed.getMessage(), malformed);
        }
    }

    private List<StoredReplica> candidates() throws IOException {
        return quarantined == null
                ? StoredReplica.allIn(data)
                : StoredReplica.quarantinedIn(
                                data.resolve("quarantine/partitions").resolve(quarantined))
                        .stream()
                        .toList();
    }

    private StoredLog log() {
        if (quarantined == null) {
            return new ReadOnlyStore(data.resolve("raft"));
        }
        return (group, after, sideloader, visitor) -> {
            throw new IOException("the quarantine does not keep it");
        };
    }

    private void export(StoredReplica replica, RecordPrinter printer) throws IOException {
        RecordExporter records =
                new RecordExporter(new TopicPartition(topic, partition), printer, this::note, this::warn);
        ReplicaReader reader = new ReplicaReader(replica, log());
        ReplicaReader.Offsets offsets = reader.read(readUncommitted, records, this::warn);
        terminal.err()
                .println("exported " + records.finish() + " records of " + topic + "-" + partition
                        + "; log start offset " + offsets.logStartOffset() + ", log end offset "
                        + offsets.logEndOffset());
        if (offsets.highWatermark() < offsets.logEndOffset()) {
            note("offsets " + offsets.highWatermark() + " to " + (offsets.logEndOffset() - 1)
                    + " are not known to be committed: they may have been acknowledged, or replaced by another leader");
        }
        if (replica.hasDiverged()) {
            note("this replica has diverged, so the others have different records at some of its offsets");
        }
        if (reader.openRecords() > 0) {
            note(reader.openRecords() + " records are in transactions whose outcome this replica does not have"
                    + (readUncommitted ? "" : "; --read-uncommitted prints them"));
        }
    }

    private void note(String text) {
        terminal.err().println("note: " + text);
    }

    private void warn(String problem) {
        if (problems.size() < PROBLEMS_MAX && problems.add(problem)) {
            terminal.err()
                    .println("warning: " + problem
                            + (problems.size() == PROBLEMS_MAX ? "; further warnings are omitted" : ""));
        }
    }
}

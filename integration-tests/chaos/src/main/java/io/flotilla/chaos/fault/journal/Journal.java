package io.flotilla.chaos.fault.journal;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The undo journal of a run, in the file {@value #FILE}. Code that creates something that outlives a killed harness,
 * such as a namespace or a mount, first calls {@link #add}, which syncs the entry, and calls {@link #done} after
 * removing it. {@link Cleanup} undoes what is left.
 *
 * <p>Threading: safe.
 */
public final class Journal implements AutoCloseable {
    public static final String FILE = "journal.jsonl";

    /** A process that was started: arguments are its id and its start. It is killed. */
    public static final String PROCESS = "process";

    /**
     * A file into which a process writes its line of {@code /proc/<pid>/stat} before it becomes what it is to be, see {@link
     * #recordingLauncher}. That process is killed.
     */
    public static final String PROCESS_FILE = "process-file";

    /** A process of somebody else's that was stopped: arguments as of {@link #PROCESS}. It goes on. */
    public static final String STOPPED = "stopped";

    /** A file that has an effect as long as it is there. It is deleted. */
    public static final String CONTROL_FILE = "control-file";

    /** A frozen file system, with the command that thaws it. The processes that write to it cannot exit before that. */
    public static final String FROZEN = "frozen";

    /** The harness: arguments as of {@link #PROCESS}. As long as it lives nobody else cleans up. */
    static final String HARNESS = "harness";

    /** Writes the shell's own identity into the file named first, and becomes the command behind it. */
    private static final String RECORD = "read -r stat </proc/$$/stat && echo \"$stat\" >\"$0\" && exec \"$@\"";

    private static final Gson JSON = new Gson();

    private final FileChannel channel;
    private long last;

    private Journal(FileChannel channel, long last) {
        this.channel = channel;
        this.last = last;
    }

    /**
     * Opens the journal of a run, whose directory is made if needed, and writes down who this harness is.
     *
     * @throws IOException if it cannot be written
     */
    public static Journal open(Path directory) throws IOException {
        Files.createDirectories(directory);
        Path file = directory.resolve(FILE);
        long last = Cleanup.entries(file).stream()
                .mapToLong(JournalEntry::number)
                .max()
                .orElse(0);
        var journal = new Journal(FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND), last);
        journal.add(HARNESS, identity(ProcessIdentity.own()), List.of());
        return journal;
    }

    /**
     * Writes down what is about to be made; returns once that is durable.
     *
     * @param undo command that undoes it, and fails or not if there is nothing to undo; empty for the kinds above
     * @return the entry's number, for {@link #done}
     */
    public synchronized long add(String kind, List<String> arguments, List<String> undo) {
        last++;
        append(JSON.toJsonTree(new JournalEntry(last, kind, arguments, undo)).getAsJsonObject());
        return last;
    }

    /** Marks an entry as undone. May be called twice. */
    public synchronized void done(long number) {
        var line = new JsonObject();
        line.addProperty("done", number);
        append(line);
    }

    /** A process that runs, of this harness or not. */
    public long add(String kind, ProcessIdentity process) {
        return add(kind, identity(process), List.of());
    }

    /**
     * Returns a command prefix for a process that must be found even if the harness dies right after starting it. The
     * process writes its identity to the file, which is already in the journal, and then executes the command.
     */
    public List<String> recordingLauncher(Path file) {
        return List.of("sh", "-c", RECORD, file.toAbsolutePath().toString());
    }

    private static List<String> identity(ProcessIdentity process) {
        return List.of(Long.toString(process.pid()), Long.toString(process.startTicks()));
    }

    private void append(JsonObject line) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap((JSON.toJson(line) + "\n").getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(false);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot write the journal; check that its disk has free space", failure);
        }
    }

    /** Closes the file without marking any entry as done. May be called twice. */
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot close the journal", failure);
        }
    }
}

package io.flotilla.chaos.backend.local;

import io.flotilla.chaos.fault.journal.Journal;
import io.flotilla.cluster.Placement;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Wraps another placement, to give each broker its own environment variables and to record its process in the journal.
 */
final class LocalPlacement implements Placement {
    private final Placement where;
    private final Journal journal;
    private final Path directory;
    private final Map<Integer, SortedMap<String, String>> environments = new TreeMap<>();

    LocalPlacement(Placement where, Journal journal, Path directory) {
        this.where = where;
        this.journal = journal;
        this.directory = directory;
    }

    /** From its next start on the broker has this variable, too. */
    void set(int id, String variable, String value) {
        environments.computeIfAbsent(id, broker -> new TreeMap<>()).put(variable, value);
    }

    /** Returns the file to which a broker writes its process identity. */
    Path processFile(int id) {
        return directory.resolve("broker-" + id).resolve("process");
    }

    @Override
    public String host(int id) {
        return where.host(id);
    }

    /** Every prefix ends with an exec, so that the broker keeps the process id of the started command. */
    @Override
    public List<String> launcher(int id) {
        List<String> words = new ArrayList<>(where.launcher(id));
        words.addAll(journal.recordingLauncher(processFile(id)));
        words.add("env");
        environments.getOrDefault(id, new TreeMap<>()).forEach((name, value) -> words.add(name + "=" + value));
        return words;
    }
}

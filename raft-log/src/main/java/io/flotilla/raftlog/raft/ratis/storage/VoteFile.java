package io.flotilla.raftlog.raft.ratis.storage;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * The content of {@code raft-meta}, in which Ratis stores a member's {@code currentTerm} and {@code votedFor}.
 *
 * @param votedFor empty if the member has not voted
 */
public record VoteFile(long term, String votedFor) {
    /** Reads the file; empty if it is missing or lacks either value. */
    public static Optional<VoteFile> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) { // decodes any byte
            properties.load(reader);
            String term = properties.getProperty("term");
            String votedFor = properties.getProperty("votedFor");
            return term == null || votedFor == null
                    ? Optional.empty()
                    : Optional.of(new VoteFile(Long.parseLong(term), votedFor));
        } catch (IllegalArgumentException damaged) { // also thrown for a malformed escape
            return Optional.empty();
        }
    }
}

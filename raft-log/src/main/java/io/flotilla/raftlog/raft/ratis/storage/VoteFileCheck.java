package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Prevents a member from starting with a corrupt or outdated term and vote, with which it could vote twice in a term
 * (Raft dissertation, §3.8). Ratis writes the file without a checksum and accepts an older term. It does not sync the
 * directory either, so an older file can reappear after a power loss. That is also rejected, because the member has
 * voted and does not know for whom.
 *
 * <p>A member stores a term before it appends an entry of that term, so its log never has a newer term than the file.
 */
final class VoteFileCheck {
    private VoteFileCheck() {}

    /**
     * Compares the term and vote in a group's directory with the watermark.
     *
     * @return the stored term
     * @throws DamagedMember if the file is unreadable or contradicts the watermark
     */
    static long check(GroupId group, Path directory, Optional<HardStateWatermark> watermark) throws IOException {
        Path file = GroupDirectories.metaFile(directory);
        VoteFile vote = VoteFile.read(file)
                .orElseThrow(() -> refusal(group, file, "is missing or is damaged: it holds no term or no vote"));
        if (watermark.isPresent()) {
            long term = watermark.get().term();
            String votedFor = watermark.get().votedFor();
            if (vote.term() < term) {
                throw refusal(group, file, "has term " + vote.term() + ", but the member was in term " + term);
            }
            if (vote.term() == term && !votedFor.isEmpty() && !votedFor.equals(vote.votedFor())) {
                throw refusal(
                        group,
                        file,
                        "records a vote for '" + vote.votedFor() + "' in term " + term + ", but the member voted for "
                                + votedFor);
            }
        }
        return vote.term();
    }

    /**
     * @param term the result of {@link #check}
     * @param newestTerm the highest term in the member's log or state machine, 0 for none
     */
    static void checkAgainstLog(GroupId group, Path directory, long term, long newestTerm) throws DamagedMember {
        if (term < newestTerm) {
            throw refusal(
                    group,
                    GroupDirectories.metaFile(directory),
                    "has term " + term + ", but its log has entries of term " + newestTerm);
        }
    }

    private static DamagedMember refusal(GroupId group, Path file, String found) {
        return new DamagedMember("the stored vote of group " + group + " has changed: " + file + " " + found
                + ". This member stays closed, since it could vote twice");
    }
}

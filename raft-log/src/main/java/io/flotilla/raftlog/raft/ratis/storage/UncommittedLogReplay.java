package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import io.flotilla.raftlog.raft.ratis.files.LogFileReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the log of a member to a state machine, up to the first gap, for
 * {@link QuorumLossRecovery}. Uncommitted entries are applied too, because no quorum remains to commit them.
 */
final class UncommittedLogReplay {
    private static final Logger LOG = LoggerFactory.getLogger(UncommittedLogReplay.class);

    private final GroupId group;
    private final ReplicatedState state;
    private LogPosition reached;
    private boolean ended;

    private UncommittedLogReplay(GroupId group, ReplicatedState state, LogPosition durable) {
        this.group = group;
        this.state = state;
        this.reached = durable;
    }

    /**
     * Applies the entries after the state machine's position.
     *
     * @param current the directory of the log's files
     * @return the position of the last entry applied
     */
    static LogPosition apply(GroupId group, Path current, int entryBytesMax, LogPosition durable, ReplicatedState state)
            throws IOException {
        UncommittedLogReplay log = new UncommittedLogReplay(group, state, durable);
        for (LogFile file : LogFile.in(current)) {
            if (log.ended || (!file.isOpen() && file.last() < durable.index())) {
                continue;
            }
            // Buffered, because a file has a few MiB at most and the visitor cannot report a failure to apply.
            List<LogEntryProto> entries = new ArrayList<>();
            LogFileReader.read(group, file.path(), entryBytesMax, (term, index, bytes, offset, length, foreign) -> {
                try {
                    return !foreign && entries.add(LogEntryProto.parseFrom(ByteString.copyFrom(bytes, offset, length)));
                } catch (InvalidProtocolBufferException damaged) {
                    return false;
                }
            });
            for (LogEntryProto entry : entries) {
                log.apply(entry);
            }
        }
        return log.reached;
    }

    private void apply(LogEntryProto entry) throws IOException {
        LogPosition position = new LogPosition(entry.getTerm(), entry.getIndex());
        if (ended || position.index() < reached.index()) {
            return;
        }
        boolean same = position.index() == reached.index();
        boolean follows = position.index() == reached.index() + 1 && position.term() >= reached.term();
        if (same ? position.term() != reached.term() : !follows) {
            ended = true;
            LOG.error(
                    "the log of group {} is skipped from {} on: it does not continue from {}",
                    group,
                    position,
                    reached);
            return;
        }
        if (same) {
            return;
        }
        if (entry.hasStateMachineLogEntry()) {
            state.apply(position, entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
        } else {
            state.applied(position);
        }
        reached = position;
    }
}

package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.RaftHost;
import io.flotilla.raftlog.raft.ratis.mapping.RatisPeers;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Finds a member's thread group, which receives the failures of its elections. */
public final class MemberThreads {
    private MemberThreads() {}

    public static ThreadGroup of(RaftHost host, GroupId group) {
        RatisMember member = (RatisMember) host.group(group).orElseThrow();
        try {
            return member.stateMachine()
                    .getServer()
                    .join()
                    .getDivision(RatisPeers.group(group))
                    .getThreadGroup();
        } catch (IOException removed) {
            throw new UncheckedIOException(removed);
        }
    }
}

package io.flotilla.raftlog.raft.ratis.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.DivergedMember;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ratis.files.EntryOwner;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HistoryCheckTest {
    private static final long FIRST = 11;
    private static final long SECOND = 22;

    @Test
    void shouldStopAMemberThatHasAppliedMoreThanItsLeaderInherited() {
        Replica leader = new Replica().lead(1, FIRST, 5).lead(2, SECOND, 0).apply();

        assertDiverged(new Replica().lead(1, FIRST, 9).apply(), leader);
        assertDiverged(new Replica().lead(1, FIRST, 9).apply().purge(10), leader);
    }

    @Test
    void shouldStopAMemberWithEntriesOfAnotherElectionInTheSameTerm() {
        Replica idle = new Replica().lead(1, SECOND, 0).apply();
        Replica reelected = new Replica()
                .lead(1, SECOND, 5)
                .lead(2, SECOND, 0)
                .lead(3, SECOND, 0)
                .apply();

        assertDiverged(new Replica().lead(1, FIRST, 5), idle);
        assertDiverged(new Replica().lead(1, FIRST, 5).lead(2, FIRST, 0).apply(), reelected);
    }

    @Test
    void shouldStopAMemberWithAHigherTermBeforeItDeposesTheLeader() {
        Replica leader = new Replica().lead(1, FIRST, 5).lead(2, SECOND, 3).apply();

        assertDiverged(new Replica().lead(1, FIRST, 5).lead(7, FIRST, 30).apply(), leader);
    }

    @Test
    void shouldLeaveAnEarlierLeaderToRaftWhileItFollowsALaterOne() throws IOException {
        Replica cutOff = new Replica().lead(1, FIRST, 9).apply();
        Replica follower = new Replica().lead(1, FIRST, 5).lead(2, SECOND, 3).apply();
        follower.hasLeader = true;

        follower.receive(cutOff.request(9, 9));

        assertThat(follower.stops).isEmpty();
    }

    @Test
    void shouldStopAfterAConflictInACatchUpOnlyIfTheLeaderHasAMajority() throws IOException {
        Replica leader = new Replica().lead(1, FIRST, 9).apply().purge(10).lead(2, FIRST, 0);
        Replica follower = new Replica().lead(1, SECOND, 5).apply();
        follower.term = 2;
        HistoryCheck check = follower.check(false);
        DivergedMember found = new DivergedMember("broker 1", "their records differ");

        check.verify(leader.request(5, -1).header(), 2);
        check.onStateConflict(found);

        assertThat(follower.stops).isEmpty();
        assertThatThrownBy(() -> check.verify(leader.request(5, -1).header(), 2))
                .hasMessageContaining("conflicts");

        check.verify(leader.apply().request(5, -1).header(), 2);
        check.onStateConflict(found);

        assertThat(follower.stops).containsExactly(found);
    }

    @Test
    void shouldRejectAConflictingLeaderWithoutAMajorityAndKeepRunning() {
        Replica leader = new Replica().lead(1, FIRST, 9).apply().lead(8, FIRST, 0);
        Replica follower = new Replica().lead(1, FIRST, 5).lead(2, SECOND, 30).apply();

        assertThatThrownBy(() -> follower.receive(leader.request(9, -1))).hasMessageContaining("conflicts");
        assertThat(follower.stops).isEmpty();
    }

    @Test
    void shouldStopAMemberThatLacksWhatItAcknowledgedUnlessItHasRejoined() throws IOException {
        Request request = new Replica().lead(1, FIRST, 9).apply().request(9, 9);
        Replica follower = new Replica().lead(1, FIRST, 5).apply();

        follower.check(true).verify(request.header(), request.term());
        assertThatThrownBy(() -> follower.receive(request)).isExactlyInstanceOf(DamagedMember.class);
    }

    @Test
    void shouldBoundTheTermsOfASummary() throws IOException {
        Replica leader = new Replica();
        for (int term = 1; term <= 10 * HistoryCheck.TERMS_MAX; term++) {
            leader.lead(term, term, 1);
        }

        assertThat(HistorySummary.in(leader.request(0, -1).header())
                        .orElseThrow()
                        .ranges())
                .hasSize(HistoryCheck.TERMS_MAX + 1);
    }

    /** Elections, partial replication, truncation and purging by Raft's rules, with every earlier request repeated. */
    @Test
    void shouldAcceptLateAndRepeatedRequestsOfOneHistory() throws IOException {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        List<Replica> replicas = List.of(new Replica(), new Replica(), new Replica());
        for (int term = 1; term <= 150; term++) {
            Replica leader = replicas.get(random.nextInt(3));
            Replica voter = replicas.get(random.nextInt(3));
            if (leader == voter || !leader.isAsRecentAs(voter)) {
                continue;
            }
            voter.term = term;
            leader.lead(term, term, random.nextInt(4));
            for (Replica follower : replicas) {
                int match = follower != leader && random.nextBoolean() ? follower.copy(leader, random.nextInt(6)) : -1;
                follower.requests.add(leader.request(random.nextInt(leader.entries.size()), match));
                follower.purge(random.nextInt(follower.applied + 2));
                for (Request request : follower.requests) {
                    assertThatCode(() -> follower.receive(request))
                            .as("seed %d", seed)
                            .doesNotThrowAnyException();
                }
            }
        }
    }

    private static void assertDiverged(Replica follower, Replica leader) {
        assertThatThrownBy(() -> follower.receive(leader.request(leader.entries.size() - 1, -1)))
                .isInstanceOf(DivergedMember.class);
        assertThat(follower.stops).hasSize(1);
    }

    private record Request(RaftRpcRequestProto header, long term) {}

    private static final class Replica {
        final List<LogEntryProto> entries = new ArrayList<>();
        final List<Request> requests = new ArrayList<>();
        final List<DamagedMember> stops = new ArrayList<>();
        long term;
        long proposer;
        boolean hasLeader;
        int start;
        int applied = -1;

        /** Appends a term's first entry and its proposals. */
        Replica lead(long newTerm, long process, int proposals) {
            term = newTerm;
            proposer = process;
            LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(term);
            for (int i = 0; i <= proposals; i++) {
                entries.add(entry.setIndex(entries.size()).build());
                entry.setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(
                                EntryOwner.clientId(new UUID(1, 2), process).toByteString()));
            }
            return this;
        }

        Replica apply() {
            applied = entries.size() - 1;
            return this;
        }

        Replica purge(int firstKept) {
            start = Math.max(start, firstKept);
            return this;
        }

        boolean isAsRecentAs(Replica other) {
            LogPosition own = at(entries.size() - 1);
            LogPosition others = other.at(other.entries.size() - 1);
            return own.term() > others.term() || (own.term() == others.term() && own.index() >= others.index());
        }

        /** Replicates all but the leader's last entries, commits if Raft allows it, and returns the match index. */
        int copy(Replica leader, int missing) {
            term = leader.term;
            int count = Math.max(0, leader.entries.size() - missing);
            List<LogEntryProto> sent = leader.entries.subList(0, count);
            if (entries.size() < count || !entries.subList(0, count).equals(sent)) {
                entries.clear();
                entries.addAll(sent);
            }
            if (at(count - 1).term() == term) {
                leader.applied = Math.max(leader.applied, count - 1);
            }
            applied = Math.max(applied, Math.min(leader.applied, count - 1));
            return count - 1;
        }

        Request request(int previous, int match) throws IOException {
            int last = entries.size() - 1;
            RaftRpcRequestProto header =
                    check(false).summarize(RaftRpcRequestProto.getDefaultInstance(), at(last), match, previous, last);
            return new Request(RaftRpcRequestProto.parseFrom(header.toByteString()), term);
        }

        void receive(Request request) throws IOException {
            check(false).verify(request.header(), request.term());
        }

        HistoryCheck check(boolean rejoined) {
            RaftLog log = (RaftLog) Proxy.newProxyInstance(
                    RaftLog.class.getClassLoader(),
                    new Class<?>[] {RaftLog.class},
                    (proxy, method, arguments) -> read(method.getName(), arguments == null ? 0 : (long) arguments[0]));
            return new HistoryCheck(new HistoryCheck.Member(
                    "member",
                    proposer,
                    rejoined,
                    () -> log,
                    index -> Optional.empty(),
                    () -> at(applied),
                    () -> term,
                    () -> hasLeader,
                    stops::add));
        }

        private @Nullable Object read(String method, long index) {
            LogEntryProto entry = index >= start && index < entries.size() ? entries.get((int) index) : null;
            return switch (method) {
                case "getStartIndex" -> (long) start;
                case "getSnapshotIndex" -> start - 1L;
                case "getNextIndex" -> (long) entries.size();
                case "getTermIndex" -> entry == null ? null : TermIndex.valueOf(entry);
                case "get" -> entry;
                default -> throw new UnsupportedOperationException(method);
            };
        }

        private LogPosition at(int index) {
            return index < 0
                    ? LogPosition.NONE
                    : new LogPosition(entries.get(index).getTerm(), index);
        }
    }
}

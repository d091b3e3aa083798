package io.flotilla.raftlog.raft.ratis.read;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A model of a group whose members lose and regain their links, vote as Ratis does, and serve reads. It has everything
 * that decides whether a leader's read is stale, and no log. Time is simulated in milliseconds, and a seed always gives
 * the same history.
 */
final class VotingModel {
    /** What lets a leader answer a read. */
    interface Proof {
        boolean holds(Read read);
    }

    /** What a leader knows of a follower: requests are numbered over all of them, from 1. */
    static final class Answers {
        private long newestCall;
        private long sentMillis;

        long newestCall() {
            return newestCall;
        }

        /** When the newest answered request was sent. */
        long sentMillis() {
            return sentMillis;
        }
    }

    /**
     * A leader's question to itself whether it may answer.
     *
     * @param firstCall number that the next request had when it began
     * @param answers   by member, as they are now
     */
    record Read(int leader, long term, long beganMillis, long firstCall, List<Answers> answers) {}

    static final int TIMEOUT_MIN_MILLIS = 100;
    static final int TIMEOUT_MAX_MILLIS = 200;
    private static final int HEARTBEAT_MILLIS = 50;
    private static final int READ_MILLIS = 7;
    private static final int RUN_MILLIS = 20_000;

    private record Event(long atMillis, long order, int node, Runnable what) {}

    private static final class Node {
        private long term;
        private int votedFor = -1;
        private boolean leads;
        private long heardMillis;
        private long asleepUntilMillis;
        private List<Answers> answers = List.of();
        private final List<Read> reads = new ArrayList<>();
    }

    private final SplittableRandom random;
    private final Proof proof;
    private final boolean handsOver;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMillis).thenComparingLong(Event::order));
    private final List<Node> nodes;
    private final Map<Integer, Long> lateLinksUntil = new HashMap<>();

    /** By term, when its leader first had something committed. */
    private final TreeMap<Long, Long> committedMillis = new TreeMap<>();

    private long now;
    private long order;
    private long nextCall;
    private int passed;
    private int stale;

    /** @param handsOver whether members also stand without a pre-vote, as one does that a leader has asked to */
    VotingModel(long seed, int nodeCount, Proof proof, boolean handsOver) {
        this.random = new SplittableRandom(seed);
        this.proof = proof;
        this.handsOver = handsOver;
        this.nodes = IntStream.range(0, nodeCount).mapToObj(node -> new Node()).toList();
    }

    int passed() {
        return passed;
    }

    /** Reads that were answered although a later leader had committed something before they began. */
    int stale() {
        return stale;
    }

    VotingModel run() {
        for (int node = 0; node < nodes.size(); node++) {
            awaitLeader(node);
            beat(node);
            read(node);
        }
        at(0, -1, this::trouble);
        while (now < RUN_MILLIS) {
            Event event = events.remove();
            now = event.atMillis;
            long asleepUntil = event.node < 0 ? 0 : nodes.get(event.node).asleepUntilMillis;
            if (asleepUntil > now) {
                at(asleepUntil - now, event.node, event.what);
            } else {
                event.what.run();
            }
        }
        return this;
    }

    private void at(long inMillis, int node, Runnable what) {
        events.add(new Event(now + inMillis, order++, node, what));
    }

    private void send(int from, int to, Runnable what) {
        boolean late = lateLinksUntil.getOrDefault(from * nodes.size() + to, 0L) > now;
        at(random.nextInt(1, late ? 2 * TIMEOUT_MAX_MILLIS : 4), to, what);
    }

    /** Links are late for a while, a machine is suspended, a member is told to stand. */
    private void trouble() {
        int node = random.nextInt(nodes.size());
        for (int other = 0; other < nodes.size(); other++) {
            if (random.nextBoolean()) {
                lateLinksUntil.put(node * nodes.size() + other, now + random.nextInt(3 * TIMEOUT_MAX_MILLIS));
            }
        }
        if (random.nextInt(8) == 0) {
            nodes.get(node).asleepUntilMillis = now + random.nextInt(3 * TIMEOUT_MAX_MILLIS);
        }
        if (handsOver && random.nextInt(4) == 0) {
            int told = random.nextInt(nodes.size());
            at(random.nextInt(TIMEOUT_MAX_MILLIS), told, () -> stand(told));
        }
        at(random.nextInt(2 * TIMEOUT_MAX_MILLIS), -1, this::trouble);
    }

    // Elections.

    private void awaitLeader(int self) {
        long timeout = random.nextInt(TIMEOUT_MIN_MILLIS, TIMEOUT_MAX_MILLIS);
        at(timeout, self, () -> {
            Node node = nodes.get(self);
            if (!node.leads && now - node.heardMillis >= timeout) {
                long term = node.term;
                ask(self, voter -> !voter.leads && now - voter.heardMillis >= TIMEOUT_MIN_MILLIS, () -> {
                    if (node.term == term && !node.leads) {
                        stand(self);
                    }
                });
            }
            awaitLeader(self);
        });
    }

    private void stand(int self) {
        Node candidate = nodes.get(self);
        if (candidate.leads) {
            return;
        }
        long term = candidate.term + 1;
        follow(candidate, term);
        candidate.votedFor = self;
        ask(self, voter -> votes(voter, self, term), () -> {
            if (candidate.term == term && !candidate.leads) {
                candidate.leads = true;
                candidate.answers = nodes.stream().map(node -> new Answers()).toList();
                sendToAll(self);
            }
        });
    }

    /** A vote at a higher term is given whether the voter hears from a leader or not. */
    private static boolean votes(Node voter, int candidate, long term) {
        if (voter.term < term) {
            follow(voter, term);
        }
        if (voter.term == term && (voter.votedFor == -1 || voter.votedFor == candidate)) {
            voter.votedFor = candidate;
            return true;
        }
        return false;
    }

    private static void follow(Node node, long term) {
        node.term = term;
        node.votedFor = -1;
        node.leads = false;
        node.reads.clear();
    }

    private void ask(int self, Predicate<Node> question, Runnable onMajority) {
        Set<Integer> agree = new HashSet<>(Set.of(self));
        toOthers(
                self,
                other -> send(self, other, () -> {
                    if (question.test(nodes.get(other))) {
                        send(other, self, () -> {
                            if (agree.add(other) && agree.size() == nodes.size() / 2 + 1) {
                                onMajority.run();
                            }
                        });
                    }
                }));
    }

    private void toOthers(int self, IntConsumer action) {
        IntStream.range(0, nodes.size()).filter(other -> other != self).forEach(action);
    }

    // What a leader sends, and reads.

    private void beat(int self) {
        if (nodes.get(self).leads) {
            sendToAll(self);
        }
        at(HEARTBEAT_MILLIS, self, () -> beat(self));
    }

    private void sendToAll(int self) {
        long term = nodes.get(self).term;
        toOthers(self, other -> {
            long call = ++nextCall;
            long sentMillis = now;
            send(self, other, () -> {
                Node follower = nodes.get(other);
                if (follower.term < term) {
                    follow(follower, term);
                }
                boolean follows = follower.term == term;
                if (follows) {
                    follower.heardMillis = now;
                }
                long itsTerm = follower.term;
                send(other, self, () -> answered(self, other, term, follows, itsTerm, call, sentMillis));
            });
        });
    }

    private void answered(int self, int other, long term, boolean follows, long itsTerm, long call, long sentMillis) {
        Node leader = nodes.get(self);
        if (!follows && leader.term < itsTerm) {
            follow(leader, itsTerm);
        }
        if (!follows || !leader.leads || leader.term != term) {
            return;
        }
        Answers known = leader.answers.get(other);
        known.newestCall = Math.max(known.newestCall, call);
        known.sentMillis = Math.max(known.sentMillis, sentMillis);
        long followers = leader.answers.stream()
                .filter(answers -> answers.newestCall > 0)
                .count();
        if (followers + 1 > nodes.size() / 2) {
            committedMillis.putIfAbsent(term, now);
        }
        leader.reads.removeIf(this::passes);
    }

    private void read(int self) {
        Node leader = nodes.get(self);
        if (leader.leads && committedMillis.containsKey(leader.term)) {
            Read read = new Read(self, leader.term, now, nextCall + 1, leader.answers);
            if (!passes(read)) {
                leader.reads.add(read);
                sendToAll(self);
            }
        }
        at(READ_MILLIS, self, () -> read(self));
    }

    private boolean passes(Read read) {
        if (!proof.holds(read)) {
            return false;
        }
        passed++;
        boolean isStale = committedMillis.tailMap(read.term, false).values().stream()
                .anyMatch(committed -> committed < read.beganMillis);
        stale += isStale ? 1 : 0;
        return true;
    }
}

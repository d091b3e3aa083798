package io.flotilla.suite.controlplane;

import io.flotilla.client.Admin;
import io.flotilla.client.NewTopic;
import io.flotilla.metadata.DeletedTopic;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Models a topic name that only one client uses, so that every call has exactly one correct response. This checks what
 * C17 cannot: topic ids, deletion with a grace period, undeletion, and unjustified errors. After a call with an unknown
 * outcome, the name's state is unknown.
 *
 * <p>Threading: confined to its client's thread until that thread has ended.
 */
final class TopicNameModel {
    /** A call that suits the name's current state. Two of them are expected to be rejected. */
    enum Call {
        CREATE,
        /** Must be rejected, or return the topic that already has the name. */
        CREATE_AGAIN,
        /** Deletes with a grace period, so that the topic can be undeleted. */
        DELETE,
        DELETE_NOW,
        /** Must be rejected, unless the client retried and assumes that its first attempt deleted the topic. */
        DELETE_MISSING,
        UNDELETE,
        /** Purges a deleted topic by its id. */
        PURGE
    }

    private static final String NONE = "not there";
    private static final int ODD_CALL_EVERY = 10;
    /** Few deleted topics are kept, because each still has replicas on brokers. */
    private static final int DELETED_MAX = 2;

    private final Admin admin;
    private final NewTopic topic;
    private final Set<String> everLive = new HashSet<>();
    private final SortedSet<String> deleted = new TreeSet<>();
    private final List<String> responses = new ArrayList<>();
    private String live = NONE;
    private boolean unknown;
    private boolean wrong;

    TopicNameModel(Admin admin, NewTopic topic) {
        this.admin = admin;
        this.topic = topic;
    }

    String name() {
        return topic.name();
    }

    /** Returns whether the name's state is unknown, so that further calls cannot be checked. */
    boolean unsure() {
        return unknown || wrong;
    }

    /** Picks a valid call, or occasionally one that must be rejected. */
    Call next(SplittableRandom random) {
        boolean odd = random.nextInt(ODD_CALL_EVERY) == 0;
        int choice = random.nextInt(3);
        if (live.equals(NONE)) {
            if (odd) {
                return Call.DELETE_MISSING;
            }
            if (deleted.isEmpty() || choice == 0) {
                return Call.CREATE;
            }
            return choice == 1 ? Call.UNDELETE : Call.PURGE;
        }
        if (odd) {
            return Call.CREATE_AGAIN;
        }
        if (!deleted.isEmpty() && choice == 0) {
            return Call.PURGE;
        }
        return deleted.size() < DELETED_MAX && choice == 1 ? Call.DELETE : Call.DELETE_NOW;
    }

    /** Makes a call and updates the model from its response. */
    void execute(Call call) {
        try {
            wrong = !hasExpectedResponse(call);
            responses.add(call + ": OK, then " + live);
        } catch (LogException failure) {
            ErrorCode code = failure.code();
            responses.add(call + ": " + code);
            unknown = code.retriable() || code == ErrorCode.INTERNAL;
            wrong = !unknown
                    && !(call == Call.CREATE_AGAIN && code == ErrorCode.TOPIC_ALREADY_EXISTS)
                    && !(call == Call.DELETE_MISSING && code == ErrorCode.UNKNOWN_TOPIC);
        }
    }

    private boolean hasExpectedResponse(Call call) {
        String before = live;
        return switch (call) {
            case CREATE, CREATE_AGAIN -> {
                live = admin.createTopic(topic).topicId();
                yield call == Call.CREATE ? everLive.add(live) : live.equals(before);
            }
            case DELETE, DELETE_MISSING -> {
                admin.deleteTopic(name());
                live = NONE;
                yield call == Call.DELETE_MISSING || deleted.add(before);
            }
            case DELETE_NOW -> {
                admin.deleteTopicNow(name());
                live = NONE;
                yield true;
            }
            case UNDELETE -> {
                live = admin.undeleteTopic(deleted.first()).topicId();
                yield live.equals(deleted.first()) && deleted.remove(live);
            }
            case PURGE -> {
                admin.deleteTopicNow(deleted.first());
                yield deleted.remove(deleted.first());
            }
        };
    }

    /** Returns whether the outcome of the last call is unknown. */
    boolean unknown() {
        return unknown;
    }

    /** Reports an incorrect response, or a difference between the final image and the model. */
    List<String> problems(MetadataImage last) {
        if (unsure()) {
            return wrong ? List.of("the last response about topic " + name() + " is wrong: " + responses) : List.of();
        }
        String found = last.topic(name()).map(Topic::idText).orElse(NONE);
        Set<String> kept = last.deletedTopics().values().stream()
                .map(DeletedTopic::topic)
                .filter(one -> one.name().equals(name()))
                .map(Topic::idText)
                .collect(Collectors.toSet());
        return found.equals(live) && kept.equals(deleted)
                ? List.of()
                : List.of("topic " + name() + " is " + found + " in the end, and deleted ones are " + kept
                        + ", but its client knows " + live + " and " + deleted + " from " + responses);
    }
}

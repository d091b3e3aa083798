package io.flotilla.broker.kafka;

import io.flotilla.broker.access.Authorizer;
import io.flotilla.broker.access.Requester;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Resource;
import io.flotilla.thirdparty.kafka.common.Uuid;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes one client's requests, and returns Kafka's errors. Denials are audited; filtering a list is not.
 *
 * <p>Threading: safe for all threads.
 */
public final class RequestAuthorizer {
    private final Requester requester;
    private final @Nullable Authorizer authorizer;

    private RequestAuthorizer(Requester requester, @Nullable Authorizer authorizer) {
        this.requester = requester;
        this.authorizer = authorizer;
    }

    public static RequestAuthorizer of(Requester requester, Authorizer authorizer) {
        return new RequestAuthorizer(requester, authorizer);
    }

    static RequestAuthorizer unchecked(Requester requester) {
        return new RequestAuthorizer(requester, null);
    }

    public Requester requester() {
        return requester;
    }

    public Optional<Denial> denial(Operation operation, Resource resource) {
        return authorizer == null
                ? Optional.empty()
                : authorizer
                        .authorize(requester, operation, resource)
                        .map(refused -> Denial.on(resource.type(), refused));
    }

    /** Creating a topic requires Create on the cluster or on the topic. */
    public Optional<Denial> denialOfCreation(String topic) {
        return authorizer == null
                ? Optional.empty()
                : authorizer
                        .authorizeTopicCreation(requester, topic)
                        .map(refused -> Denial.on(Resource.Type.TOPIC, refused));
    }

    /** A producer id requires Write on any topic, or IdempotentWrite on the cluster. */
    Optional<Denial> denialOfProducerId() {
        return authorizer == null
                ? Optional.empty()
                : authorizer.authorizeProducerId(requester).map(refused -> Denial.on(Resource.Type.CLUSTER, refused));
    }

    /** @throws Refused NOT_AUTHORIZED without the permission; {@link Denial#errorOf} returns its Kafka error */
    public void require(Operation operation, Resource resource) {
        Optional<Denial> denial = denial(operation, resource);
        if (denial.isPresent()) {
            throw denial.get().asFailure();
        }
    }

    /**
     * Requires a permission on a topic that the request may have identified by id. A client that may not describe the topic does
     * not learn its name.
     *
     * @param id as in the request; zero if the request has the name
     * @throws Refused as {@link #require} does
     */
    public void requireOnTopic(Operation operation, String name, Uuid id) {
        Optional<Denial> denial = denial(operation, Resource.topic(name));
        if (denial.isEmpty()) {
            return;
        }
        if (id.equals(Uuid.ZERO_UUID) || mayDescribeTopic(name)) {
            throw denial.get().asFailure();
        }
        String withoutName = "the topic with the id " + id + " requires the " + operation
                + " permission; ask an administrator to grant it";
        throw new Denial(denial.get().error(), withoutName).asFailure();
    }

    /** Checks a permission without auditing, for lists and for permissions that have an alternative. */
    public boolean allowsWithoutAudit(Operation operation, Resource resource) {
        return authorizer == null || authorizer.allowsWithoutAudit(requester, operation, resource);
    }

    /** Returns whether the client may describe a topic. */
    public boolean mayDescribeTopic(String name) {
        return allowsWithoutAudit(Operation.DESCRIBE, Resource.topic(name));
    }

    /** Returns the bits of the operations that the caller may do with a topic. */
    public int topicOperations(String name) {
        return authorizedOperations(AuthorizedOperations.OF_TOPIC, Resource.topic(name));
    }

    /** Returns the bits of the operations that the caller may do with a group. */
    public int groupOperations(String name) {
        return authorizedOperations(AuthorizedOperations.OF_GROUP, Resource.group(name));
    }

    /** Returns the bits of the operations that the caller may do with the cluster; as in Kafka, none without Describe. */
    public int clusterOperations() {
        return allowsWithoutAudit(Operation.DESCRIBE, Resource.CLUSTER)
                ? authorizedOperations(AuthorizedOperations.OF_CLUSTER, Resource.CLUSTER)
                : 0;
    }

    private int authorizedOperations(int possible, Resource resource) {
        int held = 0;
        for (Operation operation : Operation.values()) {
            int bit = 1 << operation.code();
            if ((possible & bit) != 0 && allowsWithoutAudit(operation, resource)) {
                held |= bit;
            }
        }
        return held;
    }
}

package io.flotilla.broker.kafka.access;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.metadata.access.AccessChange;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.QuotaKey;
import io.flotilla.metadata.access.QuotaSubject;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.thirdparty.kafka.common.message.AlterClientQuotasRequestData;
import io.flotilla.thirdparty.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import io.flotilla.thirdparty.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import io.flotilla.thirdparty.kafka.common.message.AlterClientQuotasRequestData.OpData;
import io.flotilla.thirdparty.kafka.common.message.AlterClientQuotasResponseData;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Handles AlterClientQuotas: sets and removes the quotas of users and client ids, one entity after the other. */
final class AlterClientQuotasHandler implements Handler<AlterClientQuotasRequestData> {
    private final AccessOperations accessOperations;

    AlterClientQuotasHandler(AccessOperations accessOperations) {
        this.accessOperations = accessOperations;
    }

    @Override
    public CompletableFuture<Response> handle(AlterClientQuotasRequestData request, RequestContext context) {
        Optional<ApiError> refusal = accessOperations.authorize(context, Operation.ALTER_CONFIGS);
        AlterClientQuotasResponseData response = new AlterClientQuotasResponseData();
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (EntryData entry : request.entries()) {
            done = done.thenCompose(before -> refusal.map(CompletableFuture::completedFuture)
                            .orElseGet(() -> change(entry, request.validateOnly(), context)))
                    .thenAccept(apiError -> response.entries().add(toResponse(entry, apiError)));
        }
        return done.thenApply(all -> Response.of(response));
    }

    private CompletableFuture<ApiError> change(EntryData entry, boolean onlyPlanned, RequestContext context) {
        try {
            AccessChange change = changeOf(subjectOf(entry.entity()), entry.ops());
            return onlyPlanned
                    ? CompletableFuture.completedFuture(accessOperations.plan(change))
                    : accessOperations.change(context, change);
        } catch (Refused invalid) {
            return CompletableFuture.completedFuture(ApiError.of(invalid));
        }
    }

    private static QuotaSubject subjectOf(List<EntityData> entities) {
        Map<String, String> names = new HashMap<>();
        for (EntityData entity : entities) {
            String kind = entity.entityType();
            @Nullable String name = entity.entityName();
            if (!kind.equals(QuotaEntities.USER) && !kind.equals(QuotaEntities.CLIENT_ID)) {
                throw invalid("there are no quotas for the entity type '" + kind + "'; use user or client-id, or the"
                        + " setting max.connections.per.ip");
            }
            if (name != null && name.isEmpty()) {
                throw invalid("the name of the " + kind + " is empty; give one, or ask for the default");
            }
            if (names.put(kind, name == null ? "" : name) != null) {
                throw invalid("a quota names the entity type '" + kind + "' twice; name it once");
            }
        }
        return new QuotaSubject(
                Optional.ofNullable(names.get(QuotaEntities.USER)),
                Optional.ofNullable(names.get(QuotaEntities.CLIENT_ID)));
    }

    private static AccessChange changeOf(QuotaSubject subject, List<OpData> operations) {
        Map<QuotaKey, Long> set = new EnumMap<>(QuotaKey.class);
        Set<QuotaKey> remove = EnumSet.noneOf(QuotaKey.class);
        for (OpData operation : operations) {
            if (operation.remove() && QuotaKey.named(operation.key()).isEmpty()) {
                continue; // tools remove every quota that Kafka has, and Kafka ignores those that are not set
            }
            QuotaKey key = QuotaKey.named(operation.key())
                    .orElseThrow(() -> invalid("there is no quota '" + operation.key() + "'; use one of "
                            + Stream.of(QuotaKey.values()).map(QuotaKey::text).toList()));
            if (set.containsKey(key) || remove.contains(key)) {
                throw invalid(key.text() + " is named twice for one entity; name it once");
            }
            if (operation.remove()) {
                remove.add(key);
            } else if (Double.isFinite(operation.value()) && operation.value() == Math.rint(operation.value())) {
                set.put(key, (long) operation.value());
            } else {
                throw invalid(key.text() + " is " + operation.value() + "; give a whole number");
            }
        }
        return new AccessChange.ChangeQuota(subject, set, remove);
    }

    private static Refused invalid(String why) {
        return new Refused(ErrorCode.INVALID_REQUEST, why);
    }

    private static AlterClientQuotasResponseData.EntryData toResponse(EntryData entry, ApiError apiError) {
        return new AlterClientQuotasResponseData.EntryData()
                .setErrorCode(apiError.code())
                .setErrorMessage(apiError.message())
                .setEntity(entry.entity().stream()
                        .map(entity -> new AlterClientQuotasResponseData.EntityData()
                                .setEntityType(entity.entityType())
                                .setEntityName(entity.entityName()))
                        .toList());
    }
}

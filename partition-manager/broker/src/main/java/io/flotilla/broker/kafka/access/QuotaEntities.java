package io.flotilla.broker.kafka.access;

import io.flotilla.metadata.access.QuotaSubject;
import java.util.LinkedHashMap;
import java.util.Map;

/** Kafka's quota entity types. An entity without a name is the default. */
final class QuotaEntities {
    static final String USER = "user";
    static final String CLIENT_ID = "client-id";

    /** Flotilla has no quotas for addresses. */
    static final String ADDRESS = "ip";

    private QuotaEntities() {}

    /** Returns the names by entity type. The default's name is empty. */
    static Map<String, String> of(QuotaSubject subject) {
        Map<String, String> names = new LinkedHashMap<>();
        subject.user().ifPresent(name -> names.put(USER, name));
        subject.clientId().ifPresent(name -> names.put(CLIENT_ID, name));
        return names;
    }
}

package io.flotilla.metadata.store;

import com.google.protobuf.ByteString;
import io.flotilla.metadata.access.Access;
import io.flotilla.metadata.access.AccessDelta;
import io.flotilla.metadata.access.Acl;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.QuotaKey;
import io.flotilla.metadata.access.QuotaSubject;
import io.flotilla.metadata.access.Resource;
import io.flotilla.metadata.access.ScramKeys;
import io.flotilla.metadata.access.ScramMechanism;
import io.flotilla.metadata.access.User;
import io.flotilla.metadata.v1.AccessDeltaState;
import io.flotilla.metadata.v1.AccessState;
import io.flotilla.metadata.v1.QuotaLimitState;
import io.flotilla.metadata.v1.QuotaState;
import io.flotilla.metadata.v1.RuleState;
import io.flotilla.metadata.v1.ScramKeysState;
import io.flotilla.metadata.v1.UserState;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Encodes and decodes users, ACLs and quotas as defined in {@code access.proto}. Decoding throws
 * {@link IllegalArgumentException} for a code or key that this release does not know.
 */
final class AccessFormat {
    private AccessFormat() {}

    static AccessState messageOf(Access access) {
        AccessState.Builder message =
                AccessState.newBuilder().addAllRules(messagesOf(access.acls().all()));
        access.users().values().forEach(user -> message.addUsers(messageOf(user)));
        access.quotas().all().forEach((subject, limits) -> message.addQuotas(messageOf(subject, limits)));
        return message.build();
    }

    static Access accessOf(AccessState message) {
        AccessDelta all = new AccessDelta(
                usersOf(message.getUsersList()),
                List.of(),
                rulesOf(message.getRulesList()),
                List.of(),
                quotasOf(message.getQuotasList()));
        return all.applyTo(Access.NONE);
    }

    static AccessDeltaState messageOf(AccessDelta delta) {
        AccessDeltaState.Builder message = AccessDeltaState.newBuilder()
                .addAllUsersRemoved(delta.usersRemoved())
                .addAllRulesAdded(messagesOf(delta.aclsAdded()))
                .addAllRulesRemoved(messagesOf(delta.aclsRemoved()));
        delta.usersSet().forEach(user -> message.addUsersSet(messageOf(user)));
        delta.quotasSet().forEach((subject, limits) -> message.addQuotasSet(messageOf(subject, limits)));
        return message.build();
    }

    static AccessDelta deltaOf(AccessDeltaState message) {
        return new AccessDelta(
                usersOf(message.getUsersSetList()),
                message.getUsersRemovedList(),
                rulesOf(message.getRulesAddedList()),
                rulesOf(message.getRulesRemovedList()),
                quotasOf(message.getQuotasSetList()));
    }

    static UserState messageOf(User user) {
        UserState.Builder message = UserState.newBuilder().setName(user.name());
        user.keys().forEach((mechanism, keys) -> message.addKeys(messageOf(mechanism, keys)));
        return message.build();
    }

    private static ScramKeysState messageOf(ScramMechanism mechanism, ScramKeys keys) {
        return ScramKeysState.newBuilder()
                .setMechanism(mechanism.code())
                .setSalt(ByteString.copyFrom(keys.salt()))
                .setStoredKey(ByteString.copyFrom(keys.storedKey()))
                .setServerKey(ByteString.copyFrom(keys.serverKey()))
                .setIterations(keys.iterations())
                .build();
    }

    private static List<User> usersOf(List<UserState> messages) {
        return messages.stream().map(AccessFormat::userOf).toList();
    }

    static User userOf(UserState message) {
        Map<ScramMechanism, ScramKeys> keys = new EnumMap<>(ScramMechanism.class);
        for (ScramKeysState stored : message.getKeysList()) {
            keys.put(
                    mechanismOf(stored.getMechanism()),
                    ScramKeys.ofStored(
                            stored.getSalt().toByteArray(),
                            stored.getStoredKey().toByteArray(),
                            stored.getServerKey().toByteArray(),
                            stored.getIterations()));
        }
        return new User(message.getName(), keys);
    }

    static ScramMechanism mechanismOf(int code) {
        return ScramMechanism.ofCode(code).orElseThrow(() -> unknown("SCRAM mechanism " + code));
    }

    static List<RuleState> messagesOf(List<Acl> rules) {
        return rules.stream().map(AccessFormat::messageOf).toList();
    }

    private static RuleState messageOf(Acl acl) {
        return RuleState.newBuilder()
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setResourceType(acl.type().code())
                .setResourceName(acl.name())
                .setPrefixed(acl.prefixed())
                .setAllows(acl.allows())
                .build();
    }

    static List<Acl> rulesOf(List<RuleState> messages) {
        return messages.stream().map(AccessFormat::ruleOf).toList();
    }

    private static Acl ruleOf(RuleState message) {
        int operation = message.getOperation();
        int type = message.getResourceType();
        return new Acl(
                message.getPrincipal(),
                message.getHost(),
                Operation.ofCode(operation).orElseThrow(() -> unknown("operation " + operation)),
                Resource.Type.ofCode(type).orElseThrow(() -> unknown("resource type " + type)),
                message.getResourceName(),
                message.getPrefixed(),
                message.getAllows());
    }

    static QuotaState messageOf(QuotaSubject subject, Map<QuotaKey, Long> limits) {
        QuotaState.Builder message = QuotaState.newBuilder();
        subject.user().ifPresent(message::setUser);
        subject.clientId().ifPresent(message::setClientId);
        limits.forEach((key, value) -> message.addLimits(
                QuotaLimitState.newBuilder().setKey(key.text()).setValue(value)));
        return message.build();
    }

    private static Map<QuotaSubject, Map<QuotaKey, Long>> quotasOf(List<QuotaState> messages) {
        Map<QuotaSubject, Map<QuotaKey, Long>> quotas = new TreeMap<>();
        messages.forEach(quota -> quotas.put(subjectOf(quota), limitsOf(quota)));
        return quotas;
    }

    static QuotaSubject subjectOf(QuotaState message) {
        return new QuotaSubject(
                message.hasUser() ? Optional.of(message.getUser()) : Optional.empty(),
                message.hasClientId() ? Optional.of(message.getClientId()) : Optional.empty());
    }

    static Map<QuotaKey, Long> limitsOf(QuotaState message) {
        Map<QuotaKey, Long> limits = new EnumMap<>(QuotaKey.class);
        message.getLimitsList().forEach(limit -> limits.put(keyOf(limit.getKey()), limit.getValue()));
        return limits;
    }

    static QuotaKey keyOf(String text) {
        return QuotaKey.named(text).orElseThrow(() -> unknown("quota '" + text + "'"));
    }

    private static IllegalArgumentException unknown(String what) {
        return new IllegalArgumentException("this broker knows no " + what + ": run a newer broker");
    }
}

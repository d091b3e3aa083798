package io.flotilla.broker.grpc.wire;

import io.flotilla.broker.access.AuditLog;
import io.flotilla.metadata.access.Acl;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.QuotaKey;
import io.flotilla.metadata.access.QuotaSubject;
import io.flotilla.metadata.access.Resource;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.v1.AccessRule;
import io.flotilla.protocol.v1.Quota;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts ACLs and quotas to and from their messages. Invalid input causes INVALID_REQUEST. */
public final class WireAccess {
    private WireAccess() {}

    public static List<Acl> rulesOf(List<AccessRule> messages) {
        return messages.stream()
                .map(rule -> new Acl(
                        rule.getPrincipal(),
                        rule.getHost().isEmpty() ? Acl.ANY : rule.getHost(),
                        operationOf(rule.getOperationValue()),
                        typeOf(rule.getResourceTypeValue()),
                        rule.getResourceName(),
                        rule.getPrefixed(),
                        !rule.getDeny()))
                .toList();
    }

    public static Operation operationOf(int number) {
        return Operation.ofCode(number).orElseThrow(() -> unknown("operation " + number, Operation.values()));
    }

    public static Resource.Type typeOf(int number) {
        return Resource.Type.ofCode(number)
                .orElseThrow(() -> unknown("resource type " + number, Resource.Type.values()));
    }

    public static QuotaKey keyOf(String name) {
        return QuotaKey.named(name)
                .orElseThrow(() -> unknown(
                        "limit '" + AuditLog.sanitize(name) + "'",
                        Arrays.stream(QuotaKey.values()).map(QuotaKey::text).toArray()));
    }

    private static Refused unknown(String what, Object[] known) {
        return new Refused(
                ErrorCode.INVALID_REQUEST, "there is no " + what + "; give one of " + Arrays.toString(known));
    }

    public static AccessRule messageOf(Acl acl) {
        return AccessRule.newBuilder()
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperationValue(acl.operation().code())
                .setResourceTypeValue(acl.type().code())
                .setResourceName(acl.name())
                .setPrefixed(acl.prefixed())
                .setDeny(!acl.allows())
                .build();
    }

    public static List<AccessRule> messagesOf(List<Acl> rules) {
        return rules.stream().map(WireAccess::messageOf).toList();
    }

    public static QuotaSubject subjectOf(io.flotilla.protocol.v1.QuotaSubject message) {
        return new QuotaSubject(
                message.hasUser() ? Optional.of(message.getUser()) : Optional.empty(),
                message.hasClientId() ? Optional.of(message.getClientId()) : Optional.empty());
    }

    public static Quota messageOf(QuotaSubject subject, Map<QuotaKey, Long> limits) {
        Quota.Builder quota = Quota.newBuilder();
        subject.user().ifPresent(quota.getSubjectBuilder()::setUser);
        subject.clientId().ifPresent(quota.getSubjectBuilder()::setClientId);
        limits.forEach((key, value) -> quota.putLimits(key.text(), value));
        return quota.build();
    }
}

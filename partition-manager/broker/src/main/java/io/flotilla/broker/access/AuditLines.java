package io.flotilla.broker.access;

import io.flotilla.metadata.access.AccessChange;
import io.flotilla.metadata.access.Acl;
import io.flotilla.metadata.access.QuotaSubject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Formats an access change for the audit log: one line for each user, ACL or quota, without any keys. */
final class AuditLines implements AccessChange.Cases<List<String>> {
    @Override
    public List<String> setUser(AccessChange.SetUser change) {
        return List.of(
                "password of User:" + change.name() + " set=" + change.set().keySet() + " removed=" + change.remove());
    }

    @Override
    public List<String> deleteUser(AccessChange.DeleteUser change) {
        return List.of("deleted User:" + change.name() + " with its ACLs and quotas");
    }

    @Override
    public List<String> changeAcls(AccessChange.ChangeAcls change) {
        return Stream.concat(
                        change.remove().stream().map(acl -> "removed the ACL that " + describe(acl)),
                        change.add().stream().map(acl -> "added the ACL that " + describe(acl)))
                .toList();
    }

    private static String describe(Acl acl) {
        return acl.principal() + " from " + acl.host() + (acl.allows() ? " may " : " may not ") + acl.operation() + " "
                + acl.type() + (acl.prefixed() ? " prefix '" : " '") + acl.name() + "'";
    }

    @Override
    public List<String> changeQuota(AccessChange.ChangeQuota change) {
        QuotaSubject subject = change.subject();
        return List.of("quota of" + describe("user", subject.user()) + describe("client", subject.clientId()) + " set="
                + change.set() + " removed=" + change.remove());
    }

    private static String describe(String kind, Optional<String> name) {
        return name.map(text -> " " + kind + "=" + (text.isEmpty() ? "<default>" : text))
                .orElse("");
    }
}

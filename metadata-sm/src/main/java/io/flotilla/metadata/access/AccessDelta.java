package io.flotilla.metadata.access;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The difference between two states of users, ACLs and quotas. Its size depends on the change.
 *
 * @param usersSet new or changed
 * @param quotasSet all limits of the subjects that are new or changed; a subject without limits is removed
 */
public record AccessDelta(
        List<User> usersSet,
        List<String> usersRemoved,
        List<Acl> aclsAdded,
        List<Acl> aclsRemoved,
        Map<QuotaSubject, Map<QuotaKey, Long>> quotasSet) {
    public static final AccessDelta NONE = new AccessDelta(List.of(), List.of(), List.of(), List.of(), Map.of());

    public AccessDelta {
        usersSet = List.copyOf(usersSet);
        usersRemoved = List.copyOf(usersRemoved);
        aclsAdded = List.copyOf(aclsAdded);
        aclsRemoved = List.copyOf(aclsRemoved);
        quotasSet = Collections.unmodifiableMap(new TreeMap<>(quotasSet));
    }

    public static AccessDelta between(Access before, Access after) {
        if (before.equals(after)) {
            return NONE;
        }
        return new AccessDelta(
                after.users().values().stream()
                        .filter(user -> !user.equals(before.users().get(user.name())))
                        .toList(),
                before.users().keySet().stream()
                        .filter(name -> !after.users().containsKey(name))
                        .toList(),
                onlyIn(after.acls(), before.acls()),
                onlyIn(before.acls(), after.acls()),
                changed(before.quotas().all(), after.quotas().all()));
    }

    private static List<Acl> onlyIn(AclAuthorizer some, AclAuthorizer others) {
        return some.equals(others)
                ? List.of()
                : some.all().stream().filter(acl -> !others.contains(acl)).toList();
    }

    private static Map<QuotaSubject, Map<QuotaKey, Long>> changed(
            Map<QuotaSubject, Map<QuotaKey, Long>> before, Map<QuotaSubject, Map<QuotaKey, Long>> after) {
        Map<QuotaSubject, Map<QuotaKey, Long>> changed = new TreeMap<>();
        before.keySet().stream()
                .filter(subject -> !after.containsKey(subject))
                .forEach(subject -> changed.put(subject, Map.of()));
        after.forEach((subject, limits) -> {
            if (!limits.equals(before.get(subject))) {
                changed.put(subject, limits);
            }
        });
        return changed;
    }

    /** Returns the later state. Unchanged users, ACLs or quotas remain the same objects. */
    public Access applyTo(Access before) {
        if (equals(NONE)) {
            return before;
        }
        return new Access(
                usersAfter(before.users()),
                before.acls().with(aclsAdded, aclsRemoved),
                before.quotas().with(quotasSet));
    }

    private SortedMap<String, User> usersAfter(SortedMap<String, User> before) {
        if (usersSet.isEmpty() && usersRemoved.isEmpty()) {
            return before;
        }
        NavigableMap<String, User> after = new TreeMap<>(before);
        usersRemoved.forEach(after::remove);
        usersSet.forEach(user -> after.put(user.name(), user));
        return after;
    }
}

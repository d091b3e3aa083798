package io.flotilla.metadata.access;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** An atomic, idempotent change of users, ACLs or quotas. */
public sealed interface AccessChange {
    <R> R match(Cases<R> cases);

    /** Has one method per change, so that a change left out does not compile. */
    interface Cases<R> {
        R setUser(SetUser change);

        R deleteUser(DeleteUser change);

        R changeAcls(ChangeAcls change);

        R changeQuota(ChangeQuota change);
    }

    /**
     * Changes a user's credentials, and creates the user if necessary. A user without credentials is removed; its ACLs
     * and quotas stay.
     *
     * @param remove the mechanisms whose credentials are removed; a missing one is ignored
     * @param replace if false, a user with credentials other than those in {@code set} causes a CONFLICT
     */
    record SetUser(String name, Map<ScramMechanism, ScramKeys> set, Set<ScramMechanism> remove, boolean replace)
            implements AccessChange {
        public SetUser {
            set = Collections.unmodifiableMap(new TreeMap<>(set));
            remove = Collections.unmodifiableSet(new TreeSet<>(remove));
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.setUser(this);
        }
    }

    /** Removes a user with the ACLs and quotas that name it. It is not an error if there is nothing to remove. */
    record DeleteUser(String name) implements AccessChange {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.deleteUser(this);
        }
    }

    /** Adds and removes ACLs. Adding an existing ACL or removing a missing one is not an error. */
    record ChangeAcls(List<Acl> add, List<Acl> remove) implements AccessChange {
        public ChangeAcls {
            add = List.copyOf(add);
            remove = List.copyOf(remove);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.changeAcls(this);
        }
    }

    /** Changes some limits of a subject and leaves the others. Removing a limit that is not set is not an error. */
    record ChangeQuota(QuotaSubject subject, Map<QuotaKey, Long> set, Set<QuotaKey> remove) implements AccessChange {
        public ChangeQuota {
            set = Collections.unmodifiableMap(new TreeMap<>(set));
            remove = Collections.unmodifiableSet(new TreeSet<>(remove));
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.changeQuota(this);
        }
    }
}

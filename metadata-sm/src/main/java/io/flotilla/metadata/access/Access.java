package io.flotilla.metadata.access;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster's users, ACLs and quotas, which are part of the image.
 *
 * @param users by name; the caller does not change the map afterwards
 */
public record Access(SortedMap<String, User> users, AclAuthorizer acls, Quotas quotas) {
    public static final Access NONE = new Access(new TreeMap<>(), AclAuthorizer.NONE, Quotas.NONE);

    public Access {
        users = Collections.unmodifiableSortedMap(users);
    }

    @Override
    public String toString() {
        return users.size() + " users, " + acls + ", " + quotas;
    }
}

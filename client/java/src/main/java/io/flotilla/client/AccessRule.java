package io.flotilla.client;

/**
 * An ACL, which allows or denies one operation. A deny takes precedence, and an operation without a matching ACL is
 * denied.
 *
 * @param user a user name, or {@link #ANY} for every authenticated user
 * @param host the IP address that the user connects from, or {@link #ANY}
 */
public record AccessRule(String user, String host, AccessOperation operation, AccessResource resource, boolean allows) {
    /** Matches every user, host or name. */
    public static final String ANY = "*";

    public static AccessRule allow(String user, AccessOperation operation, AccessResource resource) {
        return new AccessRule(user, ANY, operation, resource, true);
    }

    public static AccessRule deny(String user, AccessOperation operation, AccessResource resource) {
        return new AccessRule(user, ANY, operation, resource, false);
    }

    /** Returns a copy that applies only to connections from this IP address. */
    public AccessRule from(String address) {
        return new AccessRule(user, address, operation, resource, allows);
    }
}

package io.flotilla.client;

/**
 * A rule allows or denies one operation. One that denies wins; without a rule the answer is no.
 *
 * @param user a name, or {@link #ANY} for everybody who has logged in
 * @param host the IP address that the user connects from, or {@link #ANY}
 */
public record AccessRule(String user, String host, AccessOperation operation, AccessResource resource, boolean allows) {
    /** Stands for every user, host or name. */
    public static final String ANY = "*";

    public static AccessRule allow(String user, AccessOperation operation, AccessResource resource) {
        return new AccessRule(user, ANY, operation, resource, true);
    }

    public static AccessRule deny(String user, AccessOperation operation, AccessResource resource) {
        return new AccessRule(user, ANY, operation, resource, false);
    }

    /** Lets the rule hold only for connections from this IP address. */
    public AccessRule from(String address) {
        return new AccessRule(user, address, operation, resource, allows);
    }
}

package io.flotilla.metadata.access;

/**
 * The identity of a caller. A broker is identified only by its certificate and may do everything; an anonymous caller
 * may do nothing.
 */
public record Principal(Kind kind, String name) {
    /** The prefix of a user's name in an ACL. */
    public static final String USER_PREFIX = "User:";

    public static final Principal ANONYMOUS = new Principal(Kind.ANONYMOUS, "ANONYMOUS");

    public enum Kind {
        USER,
        BROKER,
        ANONYMOUS
    }

    public static Principal user(String name) {
        return new Principal(Kind.USER, name);
    }

    public static Principal broker(String name) {
        return new Principal(Kind.BROKER, name);
    }

    /** Returns the form used in ACLs and logs: {@code User:ann}, {@code User:ANONYMOUS} or {@code Broker:1}. */
    public String text() {
        return (kind == Kind.BROKER ? "Broker:" : USER_PREFIX) + name;
    }
}

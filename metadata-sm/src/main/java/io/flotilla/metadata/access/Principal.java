package io.flotilla.metadata.access;

/** Says who calls. Only a certificate makes a broker, who may do everything; who has not logged in may do nothing. */
public record Principal(Kind kind, String name) {
    /** A rule names a user by this and the user's name. */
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

    /** Returns what rules and logs call it: {@code User:ann}, {@code User:ANONYMOUS} or {@code Broker:1}. */
    public String text() {
        return (kind == Kind.BROKER ? "Broker:" : USER_PREFIX) + name;
    }
}

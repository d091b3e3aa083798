package io.flotilla.chaos.check.register;

import org.jspecify.annotations.Nullable;

/**
 * An administrative call on a topic, modeled as an operation on a register. {@code create} requires that the topic does
 * not exist, {@code alter} that it does, and {@code describe} reads it. {@code delete} also succeeds if its retry finds
 * no topic.
 *
 * @param value the value that was written or read; empty for no topic
 * @param returned {@link Long#MAX_VALUE} if the call may take effect at any later time
 * @param certain false if the call may never take effect, or may find its precondition unmet
 */
record RegisterCall(long op, String call, String value, long invoked, long returned, boolean certain) {
    /** The value of a register about which nothing is known yet. */
    static final String ANY = "?";

    /** Returns the register's value if this call takes effect now; null if it cannot. */
    @Nullable
    String after(String register) {
        boolean any = register.equals(ANY);
        boolean exists = !register.isEmpty();
        return switch (call) {
            case "describe" -> any || register.equals(value) ? value : null;
            case "create" -> any || !exists ? value : null;
            case "alter" -> exists ? value : null;
            // An attempt without a response may have deleted the topic, or another client may have since.
            case "delete" -> exists || certain ? "" : null;
            default ->
                throw new IllegalArgumentException(
                        "there is no call '" + call + "': it is create, delete, alter or describe");
        };
    }

    @Override
    public String toString() {
        return String.format(
                "op %d %s %s[%.3f, %s s]",
                op,
                call,
                value.isEmpty() ? "" : value + " ",
                invoked / 1e9,
                returned == Long.MAX_VALUE ? "unknown" : String.format("%.3f", returned / 1e9));
    }
}

package io.flotilla.raftlog.io;

import org.jspecify.annotations.Nullable;

/** Distinguishes a full disk from a failing one. Java has no exception type for ENOSPC. */
public final class DiskFullErrors {
    private static final String ENOSPC_MESSAGE = "No space left on device";
    private static final int CAUSES_MAX = 16;

    private DiskFullErrors() {}

    /** Returns whether a failure, or one of the first 16 exceptions in its cause chain, reports a full disk. */
    public static boolean isCauseOf(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; i < CAUSES_MAX && cause != null; i++) {
            if (isEnospc(cause.getMessage())) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    private static boolean isEnospc(@Nullable String message) {
        return message != null && message.contains(ENOSPC_MESSAGE);
    }
}

package io.flotilla.broker.disk;

import io.flotilla.raftlog.io.DiskFullErrors;
import java.io.IOException;

/** The failure of a replica that was paused because its disk is too full. */
final class NoSpaceException extends IOException {
    private static final long serialVersionUID = 1;

    private static final int CAUSES_MAX = 16;

    NoSpaceException(long freeBytes) {
        super("its disk has " + freeBytes + " bytes left, less than half of disk.reserve.bytes");
    }

    /** Returns whether a replica with this failure can resume once there is free space. */
    static boolean isCauseOf(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; i < CAUSES_MAX && cause != null; i++) {
            if (cause instanceof NoSpaceException) {
                return true;
            }
            cause = cause.getCause();
        }
        return DiskFullErrors.isCauseOf(failure);
    }
}

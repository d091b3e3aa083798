package io.flotilla.raftlog.partition;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Converts the failure of a Raft proposal to the error that its caller receives. */
public final class ProposalErrors {
    private ProposalErrors() {}

    /** Unwraps a future's failure. Anything other than a {@link LogException} becomes an INTERNAL error. */
    public static LogException asLogException(@Nullable Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof LogException known
                ? known
                : new Refused(ErrorCode.INTERNAL, "the entry failed: " + cause, Map.of(), cause);
    }
}

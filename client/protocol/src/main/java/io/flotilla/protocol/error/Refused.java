package io.flotilla.protocol.error;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An error whose code is all that a program needs; the message and the details are for people. */
public final class Refused extends LogException {
    /**
     * The name of the detail with the number of attempts, 1 or more. An error with this detail may be the effect of an
     * earlier attempt. For example, a topic that was deleted by an attempt whose response was lost is unknown to the
     * retry.
     */
    public static final String ATTEMPTS = "attempts";

    private static final long serialVersionUID = 1L;

    public Refused(ErrorCode code, String message) {
        this(code, message, Map.of());
    }

    public Refused(ErrorCode code, String message, Map<String, String> details) {
        super(code, message, details, null);
    }

    public Refused(ErrorCode code, String message, Map<String, String> details, @Nullable Throwable cause) {
        super(code, message, details, cause);
    }
}

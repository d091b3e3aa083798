package io.flotilla.client.producer;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import java.util.HashMap;
import java.util.Map;

/** Whether the record of a failed send may be stored. It is reported as the error's detail {@code outcome}. */
enum SendOutcome {
    NOT_APPENDED("not_appended"),
    UNKNOWN("unknown");

    private static final String DETAIL = "outcome";

    private final String text;

    SendOutcome(String text) {
        this.text = text;
    }

    static SendOutcome of(boolean unknown) {
        return unknown ? UNKNOWN : NOT_APPENDED;
    }

    boolean matches(LogException failure) {
        return text.equals(failure.details().get(DETAIL));
    }

    LogException error(ErrorCode code, String message) {
        return new Refused(code, message + sentence(), Map.of(DETAIL, text));
    }

    LogException error(ErrorCode code, String message, LogException cause) {
        Map<String, String> details = new HashMap<>(cause.details());
        details.put(DETAIL, text);
        return new Refused(code, message + sentence(), details, cause);
    }

    private String sentence() {
        return this == UNKNOWN ? " (the record may be stored)" : " (the record is not stored)";
    }
}

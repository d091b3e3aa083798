package io.flotilla.broker.peer.wire;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.UUID;

/** The ids of topics in messages. */
public final class TopicIds {
    private TopicIds() {}

    /** @throws Refused if the text is no id */
    public static UUID parse(String text) {
        try {
            return UUID.fromString(text);
        } catch (IllegalArgumentException malformed) {
            throw new Refused(ErrorCode.INVALID_REQUEST, "'" + text + "' is not a topic id");
        }
    }
}

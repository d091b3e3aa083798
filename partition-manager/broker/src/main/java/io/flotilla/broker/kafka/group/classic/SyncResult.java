package io.flotilla.broker.kafka.group.classic;

import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;

/** The result of a SyncGroup request: the member's assignment. */
record SyncResult(Errors error, String type, String protocol, OpaqueBytes assignment) {
    static SyncResult refused(Errors error) {
        return new SyncResult(error, "", "", OpaqueBytes.NONE);
    }
}

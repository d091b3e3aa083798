package org.apache.ratis.server.storage;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.NullMarked;

/** The hard state of a member without a directory. A vote is durable when it is persisted. The type is Flotilla's. */
@NullMarked
public interface ExternalHardState extends RaftStorageMetadataFile {
    /** Returns the entry of the stored configuration, with which the member starts. */
    Optional<LogEntryProto> configuration();
}

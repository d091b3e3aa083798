/**
 * These classes read and write the files in which a member keeps its log, in the format of Ratis: {@link
 * io.flotilla.raftlog.raft.ratis.files.LogFile} knows their names, {@link io.flotilla.raftlog.raft.ratis.files.LogFileReader}
 * and {@link io.flotilla.raftlog.raft.ratis.files.OwnFiles} their content.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.files;

import org.jspecify.annotations.NullMarked;

/**
 * Reads a member's own log files in Ratis's format. {@link io.flotilla.raftlog.raft.ratis.files.LogFile}
 * parses their names, and {@link io.flotilla.raftlog.raft.ratis.files.LogFileReader} their content.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.files;

import org.jspecify.annotations.NullMarked;

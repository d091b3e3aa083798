/**
 * The file transfer behind InstallSnapshot, for a replica that needs entries that the Raft log no longer has. The
 * replica requests a {@link io.flotilla.raftlog.catchup.ReplicaManifest} from another replica, fetches the segments
 * that differ into a staging directory, and installs them once they are complete, verified and durable.
 *
 * <pre>
 * &lt;replica&gt;/incoming/&lt;base offset&gt;.log   being fetched; reused after a crash or a lost source
 * &lt;replica&gt;/incoming/&lt;…&gt;.log.from-&lt;n&gt;  only the bytes from n on, of a segment whose start the replica has
 * &lt;replica&gt;/incoming/&lt;…&gt;.log.kept       a hard link to a correct local segment that compaction could replace
 * &lt;replica&gt;/fetched/                     the same directory once it is complete; a start installs it
 * &lt;replica&gt;/fetched/manifest             describes the result
 * &lt;replica&gt;/installed                    the position of the last fetched checkpoint
 * </pre>
 *
 * <p>{@link io.flotilla.raftlog.catchup.ReplicaFetcher} runs the fetches, and
 * {@link io.flotilla.raftlog.catchup.ReplicaSource} provides the bytes. The pure decisions are in {@code catchup.plan}.
 */
@NullMarked
package io.flotilla.raftlog.catchup;

import org.jspecify.annotations.NullMarked;

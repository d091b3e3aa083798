/**
 * The interface of a partition, as the listeners use it. {@link io.flotilla.raftlog.partition.Partition} appends
 * through consensus and reads from the segments; nothing at or above the high watermark is ever visible. The other
 * types here are its arguments, results and settings.
 *
 * <p>The implementation is in the subpackages:
 *
 * <ul>
 *   <li>{@code replica}: a broker's replicas, their life cycle, and the append and read paths
 *   <li>{@code state}: the Raft state machine, with checkpoints and the log cleaner
 *   <li>{@code entry}: the entries of the Raft log and their encoding
 *   <li>{@code rules}: the pure rules for offsets, duplicates, leader epochs and retention
 *   <li>{@code repair}: scrubbing, and the repair of damaged replicas
 *   <li>{@code export}: reading the replica of a stopped broker
 * </ul>
 *
 * <h2>The data directory</h2>
 *
 * <table>
 * <caption>Files of a broker</caption>
 * <tr><th>Path below the data directory</th><th>Content</th><th>Durable when</th></tr>
 * <tr><td>{@code meta.properties} and its copy, {@code lock}</td><td>identity: cluster id, node id, directory id</td>
 *     <td>before it is used</td></tr>
 * <tr><td>{@code clock}</td><td>the cluster time, and its past differences from the wall clock ({@code ClockFile})</td>
 *     <td>when the operating system writes it back</td></tr>
 * <tr><td>{@code raft/wal/}</td><td>the Raft log, terms, votes and configurations of all partitions</td>
 *     <td>before an acknowledgement</td></tr>
 * <tr><td>{@code raft/<group id>/}</td><td>the same for the metadata, and for a partition at feature level 1</td>
 *     <td>before an acknowledgement</td></tr>
 * <tr><td>{@code raft/<group id>/guard}</td>
 *     <td>hard state: a lower bound for what these files must hold at the next start</td>
 *     <td>when the operating system writes it back</td></tr>
 * <tr><td>{@code raft/<group id>/rejoining}</td><td>marks a member that has not been promoted to voter again yet</td>
 *     <td>before the member opens</td></tr>
 * <tr><td>{@code raft/<group id>/removing}</td>
 *     <td>marks a member whose replica is being deleted; without it a member that has no replica goes to the
 *     quarantine</td>
 *     <td>before the replica's own marker, {@code deleted}</td></tr>
 * <tr><td>{@code raft/<group id>.gone/}</td><td>Raft files being deleted; a start deletes what is left</td>
 *     <td>renamed before the first of them is deleted</td></tr>
 * <tr><td>{@code raft/<group id>.founding/}</td>
 *     <td>unfinished Raft files of a group that is recovered from another one</td>
 *     <td>renamed to {@code raft/<group id>} once complete</td></tr>
 * <tr><td>{@code partitions/<topic id>-<partition>/<base offset>.log}</td><td>batches; those of a large entry before it is committed</td>
 *     <td>a large entry before it is logged; others at the next checkpoint, and until then Raft replays them</td></tr>
 * <tr><td>{@code partitions/<topic id>-<partition>/checkpoint}</td>
 *     <td>where replay starts, producer state, leader epochs</td><td>written after the segments</td></tr>
 * <tr><td>{@code partitions/<topic id>-<partition>/incoming/}, {@code fetched/}</td>
 *     <td>segments fetched from another broker</td><td>{@code fetched} once complete: a start installs it</td></tr>
 * <tr><td>{@code partitions/<topic id>-<partition>/installed}</td>
 *     <td>position of the checkpoint that was fetched last</td><td>before that checkpoint</td></tr>
 * <tr><td>{@code partitions/<topic id>-<partition>/incarnation}</td>
 *     <td>which of the partition's Raft groups the replica belongs to; none for the first</td>
 *     <td>before the member of another one is abandoned</td></tr>
 * <tr><td>{@code partitions/<topic id>-<partition>/diverged}</td>
 *     <td>marks a replica that must not rejoin with its own segments</td><td>before it leaves its group</td></tr>
 * <tr><td>{@code partitions/<topic id>-<partition>/recreated}</td>
 *     <td>marks a replica that may have existed before, and does not vote while its log is empty</td>
 *     <td>before its member is created</td></tr>
 * <tr><td>{@code quarantine/partitions/}, {@code quarantine/raft/}, {@code quarantine/metadata/}</td>
 *     <td>files that a repair has replaced or a recovery has abandoned; an operator deletes them</td>
 *     <td>at once</td></tr>
 * <tr><td>{@code index/}</td><td>one RocksDB: sparse index of offsets and times</td>
 *     <td>marked before each checkpoint; rebuilt if it is not</td></tr>
 * <tr><td>{@code metadata/metadata.snapshot}</td><td>the cluster's metadata</td><td>written by rename</td></tr>
 * <tr><td>{@code metadata/metadata.snapshot.fetched}</td>
 *     <td>the same, fetched from another voter and not in use yet</td><td>a start installs it</td></tr>
 * </table>
 */
@NullMarked
package io.flotilla.raftlog.partition;

import org.jspecify.annotations.NullMarked;

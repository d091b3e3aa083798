/**
 * One broker process. {@link io.flotilla.broker.Broker} starts the stages of {@code wiring}, which connect the data directory
 * ({@code identity}), cluster bootstrap ({@code formation}), this broker's view of the metadata ({@code metadata}) and its
 * role in the metadata group ({@code voter}), and the listeners ({@code grpc}, {@code kafka}, {@code http}). The listeners
 * share the write and read paths ({@code produce}, {@code fetch}), the group coordinator ({@code group}), and authentication
 * and authorization ({@code access}).
 *
 * <h2>Threads</h2>
 *
 * <table>
 *   <caption>Threads of a broker</caption>
 *   <tr><th>Thread</th><th>Work</th><th>Count</th></tr>
 *   <tr><td>Netty event loops</td><td>gRPC I/O</td><td>cores</td></tr>
 *   <tr><td>Kafka event loops</td><td>frame requests and write responses</td><td>2</td></tr>
 *   <tr><td>request, timer</td><td>run the requests of both protocols; schedule short tasks</td>
 *       <td>{@code request.threads}, 1</td></tr>
 *   <tr><td>Raft worker pool ("turns")</td>
 *       <td>sends and receives entries, commits, applies, writes segments, completes appends, times elections</td>
 *       <td>as few as keep up; 64 if they block</td></tr>
 *   <tr><td>sideload</td><td>write and sync large entries in their segments</td><td>up to 16</td></tr>
 *   <tr><td>cleanup, cleaner</td><td>propose compactions and segment rolls; compact</td><td>1, 1</td></tr>
 *   <tr><td>log, recycler</td><td>write and sync the shared write-ahead log; free its files</td><td>1, 1</td></tr>
 *   <tr><td>Ratis's log worker and cache eviction</td><td>write and sync the Raft log of a member that has its own</td>
 *       <td>2 for each such member</td></tr>
 *   <tr><td>Ratis's elections</td><td>request votes</td><td>1 for each voter of a group in an election</td></tr>
 *   <tr><td>Raft transport ("net", "votes", "sync", "beat", "answers", "lost", "dial")</td><td>carries Raft's messages</td>
 *       <td>2, 16, 4, 1, 1, 1, 2 for all replicas; idle ones exit</td></tr>
 *   <tr><td>background flusher</td><td>syncs segments, writes checkpoints and index entries, rebuilds an index</td>
 *       <td>{@code StorageSettings.flushThreads}, and up to 16 for checkpoints</td></tr>
 *   <tr><td>catch-up</td><td>fetches replica files</td><td>{@code replica.fetches.max}</td></tr>
 *   <tr><td>served replicas</td><td>reads files for brokers that are catching up</td><td>2</td></tr>
 *   <tr><td>scrubber</td><td>checks full segments for damage, at {@code scrub.bytes.per.second}</td><td>1</td></tr>
 *   <tr><td>retention loop</td><td>proposes deletions for the partitions led here, one at a time</td><td>1</td></tr>
 *   <tr><td>reconciler, replica deletions, leader reporter, leader work, controller, metadata listener</td>
 *       <td>the control plane task of that name</td><td>1 each</td></tr>
 *   <tr><td>metadata voters, metadata role</td>
 *       <td>change the voters on the metadata leader; make each broker a voter or a follower</td><td>1 each</td></tr>
 *   <tr><td>topic purger</td><td>on the metadata leader, purges deleted topics after their grace period</td><td>1</td></tr>
 *   <tr><td>HTTP</td><td>serves metrics and health checks</td>
 *       <td>2 for each port, with 32 queued requests and 64 connections</td></tr>
 *   <tr><td>access</td><td>verifies passwords, checks certificate files, logs audit summaries</td><td>1</td></tr>
 *   <tr><td>disk monitor</td><td>checks free space and failed replicas</td><td>1</td></tr>
 *   <tr><td>repairs</td><td>remove damaged members from their groups and add them again</td><td>4</td></tr>
 * </table>
 *
 * <p>{@code Capacity} computes how many replicas a broker can host. Brokers register that limit, and {@code ReplicaPlacer}
 * respects it.
 */
@NullMarked
package io.flotilla.broker;

import org.jspecify.annotations.NullMarked;

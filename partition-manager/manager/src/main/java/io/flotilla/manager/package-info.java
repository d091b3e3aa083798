/**
 * Reconciles a broker's replicas and leaderships with the metadata.
 *
 * <p>{@link io.flotilla.manager.ReplicaReconciler} creates and deletes replicas, on one thread each, and deletes one at
 * a time. {@link io.flotilla.manager.LeaderReconciler} changes the voters of the groups that this broker leads and
 * transfers leaderships. {@link io.flotilla.manager.LeaderReporter} reports the partitions that this broker leads, and
 * {@link io.flotilla.manager.DiskReporter} whether its disk is full. All of them read the metadata through
 * {@link io.flotilla.manager.ClusterMetadata}, which the broker implements whether or not it is a voter, and reach the
 * replicas through {@link io.flotilla.manager.LocalReplicas}. The cluster-wide decisions are in
 * {@code manager.controller}.
 *
 * <p>Pure functions decide what to do ({@code ReplicaPlan}, {@code PendingLeaderReports}). Steps that are given the
 * time decide when ({@code ReplicaCreations}, {@code ReplicaDeletions}, {@code LeaderReporterSteps}).
 * {@link io.flotilla.manager.StepLoop} is the only class with a thread. The placement of new topics is part of the
 * metadata's own rules; see {@code ReplicaPlacer}.
 *
 * <h2>Reassignment</h2>
 *
 * <p>No broker commands another. The metadata holds the desired state, and each affected broker works toward it until
 * it is reached, so every step survives the failure of any broker.
 *
 * <pre>{@code
 * operator > StartOperation -> metadata <- AssignTargets - Controller, on the metadata leader (ControllerPlan)
 *                                  | image
 *        +-------------------------+--------------------------------+
 *        v                         v                                v
 * target peers:              partition leader:                 former replicas:
 * ReplicaReconciler creates  LeaderReconciler and              ReplicaReconciler
 * a learner, which catches   MembershipChange add or remove    deletes them
 * up and asks to become    > one voter at a time; a leaving
 * a voter (ChangePeer)       leader transfers its leadership
 *                                  | ReportLeaders: the voters of a committed configuration
 *                                  v
 *                            metadata: voters = target, so the target becomes the replicas
 * }</pre>
 *
 * <ul>
 *   <li>A new member starts empty, so it neither votes nor stands for election until a committed configuration names
 *       it; the leader promotes it only once it has caught up. Only a partition's initial replicas bootstrap its group
 *       ({@code PartitionAssignment.moved}).
 *   <li>A leader that acts on a stale image can choose the wrong voters. Its report shows that, and
 *       {@code ControllerPlan} restores them.
 *   <li>A broker with a wiped disk has a new peer id, which replaces the former one immediately.
 *   <li>The leadership returns to the first of a partition's replicas ({@code PreferredLeaderElection}) when that
 *       replica has been able to lead for {@code leader.return.delay.ms}. It moves away immediately from a broker that
 *       is draining, leaving or has a full disk.
 * </ul>
 *
 * <h2>A lost majority</h2>
 *
 * <p>A partition that has permanently lost its majority can continue from one replica if an operator requests that for
 * the partition by name ({@code RecoveryRules}, ADR 0012). Its assignment then has a new {@code incarnation}, which
 * determines the id of its Raft group ({@code PartitionId.groupId}), and names the survivor until that replica leads.
 *
 * <pre>{@code
 * PartitionEndpoint > PartitionRecovery - queries each voter (DescribeMember) -> response: the findings, no change
 *      | confirmed by name
 *      v
 * StartOperation(Recover) > replicas = voters = survivor, incarnation + 1
 *   + survivor's ReplicaReconciler > PartitionHost.recover: writes the `incarnation` marker > closes the old member
 *   |     for good > QuorumLossRecovery: its whole log is applied, and the new group's files start after it > it is
 *   |     elected alone > its report ends the operation
 *   + every other ReplicaReconciler > PartitionHost.quarantine: replica and Raft files, without contacting the group
 *   + ControllerPlan > once the partition has a leader: replicas on brokers in service, which join the new group empty
 * }</pre>
 */
@NullMarked
package io.flotilla.manager;

import org.jspecify.annotations.NullMarked;

/**
 * The rules of the cluster's metadata: {@link io.flotilla.metadata.core.Transition} and the classes that it calls.
 * Pure: no clock, randomness, thread, file or logger, so that replay repeats history exactly.
 *
 * <h2>Topics</h2>
 *
 * <p>Commands change a topic's settings and partitions ({@code ConfigRules}, {@code PartitionCountRules}), and brokers
 * follow the latest image: {@code RetentionLoop} reads it at each check, and {@code TopicChangeNotifier} notifies the
 * replicas. A change of {@code segment.bytes} reaches each partition through an entry in its log, so a topic keeps the size
 * with which its replicas start ({@code LayeredConfig}). The call
 * {@code PlanTopicChange} is a dry run: it applies the same rules to the receiving broker's image and discards the
 * result.
 *
 * <p>A deleted topic moves from the image's topics to its {@code deletedTopics} ({@code DeletionRules}), where requests
 * find it neither by name nor by id. Its replicas stay in their groups, and {@code UndeleteTopic} moves it back.
 * {@code TopicPurger} purges it on the metadata leader when the command's grace period has ended; without a grace
 * period it is purged immediately (ADR 0011).
 *
 * <p>A request has the same id in all its attempts, since an attempt that a client has abandoned may still be in
 * flight. That is the id of the topic that the request creates, or else the id in {@code MetadataCommand.Idempotent}
 * ({@code IdempotenceRules}). The image keeps the latest ones in {@code UsedIds}.
 *
 * <p>{@link io.flotilla.metadata.core.ReplicaPlacer} assigns the replicas of new partitions, and
 * {@link io.flotilla.metadata.core.ReassignmentPlanner} plans the moves of existing ones. An operator can name the brokers instead
 * ({@code AssignmentRules}), which pins the topic: leader balancing does not reorder its replicas.
 *
 * <h2>Run-time settings</h2>
 *
 * <p>{@code SettingRules} changes the settings of the cluster, a broker or a group. The image passes the cluster's
 * defaults for topics on to every topic (ADR 0030).
 *
 * <h2>Users, ACLs and quotas</h2>
 *
 * <p>{@code AccessValidator} validates a change, and {@code AccessRules} applies it atomically. These changes are
 * idempotent, so they need no request id. The broker authorizes the request.
 *
 * <h2>Feature levels</h2>
 *
 * <p>The image has a feature level, which defines what the metadata and the messages between brokers may contain. A
 * broker registers with the levels that its release supports. The first broker sets the cluster's initial level, and a
 * broker that does not support the cluster's level is rejected. An operator raises the level once all brokers support
 * the next one ({@code FeatureRules}).
 */
@CheckReturnValue
@NullMarked
package io.flotilla.metadata.core;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

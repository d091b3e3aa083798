/**
 * Membership changes of the metadata group: how a broker becomes a voter, and a follower again.
 * {@link io.flotilla.broker.voter.LocalVoter} holds the voter's replica and files, and
 * {@link io.flotilla.broker.voter.MetadataRole} reconciles the broker's role with the metadata.
 *
 * <p>The seeds are the initial voters. A seed that is not a voter yet becomes one when it starts: it replaces its own voter
 * from before a disk wipe, or is added while there are fewer voters than seeds ({@code VoterAdmission},
 * {@code MetadataVoterAdmission}).
 *
 * <p>Voters also change while the cluster runs, so none of the initial ones has to stay. The image holds the voters of the
 * leader's committed configuration and the target voters ({@code MetadataVoters}), which {@code VoterRules} chooses.
 *
 * <pre>{@code
 * StartOperation(Decommission) -> broker is leaving -> ControllerSteps on the leader: ChangeMetadataVoters(voters, target)
 *   +---------------------------------+--------------------------------------+
 *   v                                 v                                      v
 * leader (MetadataVoterSteps)       nominated broker (MetadataRole)        leaving voter (MetadataRole)
 * transfers leadership if it is     opens its replica, catches up and      asks for the voters (RemoteVoters); once it
 * leaving, then removes the         asks to be added (VoterAdmission);     is removed, deletes its Raft files and
 * remaining old voters              SwitchingMetadata switches over        follows
 *   +---------------------------------+--> voters without the leaving broker -> EndOperation(DONE)
 * }</pre>
 *
 * <p>A voter that was removed while it was down is never notified. So a voter that has stopped, has no leader or is not among
 * the target voters asks other brokers ({@code RemovalCheck}).
 */
@NullMarked
package io.flotilla.broker.voter;

import org.jspecify.annotations.NullMarked;

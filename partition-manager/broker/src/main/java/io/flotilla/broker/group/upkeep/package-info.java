/**
 * The coordinator's periodic work. {@link io.flotilla.broker.group.upkeep.GroupUpkeep} finds the commands that no client
 * requests, {@code UpkeepProposer} proposes them, and {@code Deadlines} orders timeouts. A tick visits only the groups that have
 * changed or are due; all groups are visited only when topics change and when offsets are checked for expiry.
 */
@NullMarked
package io.flotilla.broker.group.upkeep;

import org.jspecify.annotations.NullMarked;

/**
 * The transaction coordinator, which runs on the metadata leader, for both protocols (ADR 0033).
 *
 * <pre>{@code
 * producer --first batch--> partition leader: TransactionVerifier --> TransactionRouter --+
 * producer --offsets, commit, abort--> TransactionCoordinator <--------------------------+
 *                                        | commands, many in one entry --> metadata group: TransactionRules
 *                                        v prepared
 *                                      MarkerSender --> partition leaders: MarkerWriter --> complete
 * }</pre>
 *
 * <p>All that matters is in the metadata, so a new coordinator only sends the markers of the prepared transactions again.
 */
@NullMarked
package io.flotilla.broker.transaction;

import org.jspecify.annotations.NullMarked;

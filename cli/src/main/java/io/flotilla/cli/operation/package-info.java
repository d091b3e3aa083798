/**
 * {@code flotilla operation}: lists, describes and cancels long-running operations, such as replica reassignments.
 * Commands of other nouns that start an operation extend {@link io.flotilla.cli.operation.OperationCommand}, which
 * gives them {@code --wait}.
 */
@NullMarked
package io.flotilla.cli.operation;

import org.jspecify.annotations.NullMarked;

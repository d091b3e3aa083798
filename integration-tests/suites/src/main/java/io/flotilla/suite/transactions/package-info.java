/** The suite {@code transactions}: the workload W4 of the chaos harness, under faults that aim at the coordinator. */
@NullMarked
package io.flotilla.suite.transactions;

import org.jspecify.annotations.NullMarked;

/** The clients of W4, which write, copy and read in transactions. */
@NullMarked
package io.flotilla.chaos.workload.transaction;

import org.jspecify.annotations.NullMarked;

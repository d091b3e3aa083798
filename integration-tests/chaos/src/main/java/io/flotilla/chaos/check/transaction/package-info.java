/** The check of transactions, C13. */
@NullMarked
package io.flotilla.chaos.check.transaction;

import org.jspecify.annotations.NullMarked;

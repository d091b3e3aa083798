/** The calls between the transaction coordinator and the leaders of partitions. */
@NullMarked
package io.flotilla.broker.peer.transaction;

import org.jspecify.annotations.NullMarked;

/** The calls of the backup between brokers. Their messages belong to the archive module, and travel compressed. */
@NullMarked
package io.flotilla.broker.peer.archive;

import org.jspecify.annotations.NullMarked;

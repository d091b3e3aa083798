/**
 * Archiving. The leader of a partition uploads its closed segments and then records them in its Raft log. Raft is the fence: a
 * deposed leader leaves only objects that nothing refers to, which the sweeper deletes. An uploader never deletes.
 */
@NullMarked
package io.flotilla.archive.upload;

import org.jspecify.annotations.NullMarked;

/**
 * A partition's records on disk: a {@link io.flotilla.raftlog.segment.SegmentedLog} of files that hold record batches
 * back to back, exactly as they are served. Everything up to the published end is committed, and nothing after it is served; the
 * last file may continue with sideloaded batches ({@link io.flotilla.raftlog.segment.ExtentWriter}). Segment boundaries depend only on the
 * content, so the replicas' files are byte-identical. Files that compaction wrote hold equal records, but their bytes
 * and boundaries can differ.
 *
 * <p>One thread appends; readers on any thread see only what has been published. A reader retains the
 * {@code SegmentFile} that it reads, which stays open even if its segment is deleted.
 * {@link io.flotilla.raftlog.segment.SegmentFileCache} closes idle files beyond its limits. All syncs go through
 * {@code raftlog.io}.
 */
@NullMarked
package io.flotilla.raftlog.segment;

import org.jspecify.annotations.NullMarked;

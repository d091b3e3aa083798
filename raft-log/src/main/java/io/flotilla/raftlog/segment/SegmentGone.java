package io.flotilla.raftlog.segment;

import java.io.IOException;
import java.nio.file.Path;

/** The segment was deleted, or its log closed, before the read. */
final class SegmentGone extends IOException {
    private static final long serialVersionUID = 1;

    SegmentGone(Path segment) {
        super("segment " + segment + " was deleted, or its log closed");
    }
}

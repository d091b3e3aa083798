package io.flotilla.cluster;

import java.nio.charset.StandardCharsets;

/**
 * Watches a growing log for a text. It reads each byte about once, because a failing broker logs a lot.
 *
 * <p>Threading: confined to one thread.
 */
public final class LineWatch {
    private final BrokerLog log;
    private final String text;
    private long position;
    private boolean seen;

    LineWatch(BrokerLog log, long from, String text) {
        this.log = log;
        this.text = text;
        position = from;
    }

    /** Reads the new output and returns whether the text has appeared so far. */
    public boolean seen() {
        byte[] added = seen ? new byte[0] : log.bytesFrom(position);
        seen = seen || new String(added, StandardCharsets.UTF_8).contains(text);
        // The text may be only partly written, so the last bytes are read again next time.
        position += Math.max(0, added.length - text.getBytes(StandardCharsets.UTF_8).length + 1);
        return seen;
    }
}

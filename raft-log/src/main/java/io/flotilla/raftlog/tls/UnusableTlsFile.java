package io.flotilla.raftlog.tls;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown for a TLS file that no peer would accept. The message gives the problem and the remedy; {@link #part}
 * identifies the file.
 */
public final class UnusableTlsFile extends IOException {
    private static final long serialVersionUID = 1;

    private final TlsFiles.Part part;

    public UnusableTlsFile(TlsFiles.Part part, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.part = part;
    }

    public TlsFiles.Part part() {
        return part;
    }
}

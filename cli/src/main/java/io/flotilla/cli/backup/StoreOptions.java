package io.flotilla.cli.backup;

import io.flotilla.client.BackupAdmin;
import picocli.CommandLine.Option;

/** The options that select another cluster's archive. */
final class StoreOptions {
    @Option(
            names = "--from",
            paramLabel = "URL",
            description =
                    "The object store, as in archive.url. The brokers read it with their own credentials. The default is"
                            + " the cluster's own.")
    private String url = "";

    @Option(
            names = "--archive",
            paramLabel = "ID",
            description = "The archive, if the store has those of several clusters.")
    private String archive = "";

    boolean hasUrl() {
        return !url.isBlank();
    }

    BackupAdmin.Selector selector() {
        return BackupAdmin.Selector.from(url).inArchive(archive);
    }
}

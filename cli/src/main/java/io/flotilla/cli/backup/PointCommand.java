package io.flotilla.cli.backup;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.client.BackupAdmin;
import picocli.CommandLine.Mixin;

/** A command about one restore point. */
abstract class PointCommand extends ClusterCommand {
    @Mixin
    private PointOptions point;

    PointCommand(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    protected void checkArguments() {
        point.conflict().ifPresent(conflict -> {
            throw usageError(conflict);
        });
    }

    final BackupAdmin.Selector pointIn(BackupAdmin.Selector where) {
        return point.in(where);
    }

    /** Prints what a point has, and warns if it is partial. */
    final void show(BackupAdmin.Content content) {
        printer().show(BackupViews.CONTENT, content);
        if (!content.point().complete()) {
            note(
                    "the point is partial: its stale partitions lack records, and transactions that span them may be incomplete");
        }
    }
}

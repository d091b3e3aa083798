package io.flotilla.cli;

import io.flotilla.client.BackupAdmin;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** A backup with one point, for the conventions of the commands. The scenarios test their effects. */
final class MemoryBackup implements BackupAdmin {
    private static final Point POINT = new Point("own", 7, Instant.ofEpochMilli(MemoryCluster.TIMESTAMP_MILLIS), true);
    private static final Content CONTENT =
            new Content(POINT, List.of(new BackedUpTopic("orders", 1, 1, 70, 70, List.of())), 1, 0, 0);

    @Override
    public Status status() {
        return new Status(
                "s3://backups",
                "own",
                Optional.of(POINT),
                Optional.of(Duration.ofSeconds(5)),
                0,
                List.of(),
                List.of(),
                List.of(),
                0,
                false);
    }

    @Override
    public List<PartitionStorage> storage(String topic) {
        return List.of();
    }

    @Override
    public List<Point> list(Selector where) {
        return List.of(POINT);
    }

    @Override
    public Content describe(Selector point) {
        return CONTENT;
    }

    @Override
    public Content verify(Selector point, LongConsumer progress) {
        return CONTENT;
    }

    @Override
    public Content planClusterRestore(Selector point) {
        return CONTENT;
    }

    @Override
    public Content restoreCluster(Selector point) {
        return CONTENT;
    }

    @Override
    public Content restoreTopic(Selector point, String topic, String newName) {
        return CONTENT;
    }

    @Override
    public void adopt(String archive) {}
}

package io.flotilla.console.api;

import io.flotilla.client.BackupAdmin;
import io.flotilla.console.http.Request;
import io.flotilla.console.login.Viewer;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** The backup, and the part of a topic that is in the object store. Both are absent if the cluster has none or cannot say. */
public final class BackupApi {
    private record Backup(Optional<Duration> age, boolean hasPoint, int restoringTopics) {}

    private record Storage(OptionalLong archivedBytes) {}

    private BackupApi() {}

    public static Object status(Viewer viewer, Request request) {
        return ask(() -> viewer.client().admin().backup().status())
                .map(status -> new Backup(
                        status.age(),
                        status.newestComplete().isPresent(),
                        status.restoring().size()))
                .orElse(new Backup(Optional.empty(), false, 0));
    }

    public static Object storage(Viewer viewer, Request request) {
        return new Storage(ask(() -> viewer.client().admin().backup().storage(request.text("topic"))).stream()
                .flatMap(List::stream)
                .mapToLong(BackupAdmin.PartitionStorage::archivedBytes)
                .reduce(Long::sum));
    }

    private static <T> Optional<T> ask(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (LogException failure) {
            if (failure.code().retriable() || failure.code() == ErrorCode.UNSUPPORTED_VERSION) {
                return Optional.empty();
            }
            throw failure;
        }
    }
}

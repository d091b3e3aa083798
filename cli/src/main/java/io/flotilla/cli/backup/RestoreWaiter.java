package io.flotilla.cli.backup;

import io.flotilla.cli.argument.WaitTime;
import io.flotilla.cli.command.ProgressPoller;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.output.DurationFormat;
import io.flotilla.cli.output.Escaping;
import io.flotilla.cli.output.SizeFormat;
import io.flotilla.client.BackupAdmin;
import io.flotilla.protocol.error.LogException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** Waits until restored topics accept records, and reports the progress with an estimate. */
final class RestoreWaiter {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = WaitTime.Converter.class,
            description = "Wait at most this long for the records. The default is to wait until they are restored.")
    private WaitTime wait = new WaitTime(WaitTime.MAX);

    void await(BackupAdmin backup, Set<String> topics, PrintStream err) {
        ProgressPoller poller = new ProgressPoller(err, "the restore", wait.duration(), POLL_INTERVAL);
        long startNanos = System.nanoTime();
        long mostBytes = 0;
        while (true) {
            String progress;
            try {
                BackupAdmin.Status status = backup.status();
                List<BackupAdmin.RestoringTopic> left = status.restoring().stream()
                        .filter(topic -> topics.contains(topic.name()))
                        .toList();
                if (left.isEmpty() && !status.replaying()) {
                    poller.report("restored");
                    return;
                }
                mostBytes = Math.max(mostBytes, status.restoreBytesLeft());
                progress = progressOf(left, status, mostBytes, Duration.ofNanos(System.nanoTime() - startNanos));
            } catch (LogException failure) {
                if (!failure.code().retriable()) {
                    throw failure;
                }
                progress = String.valueOf(failure.getMessage());
            }
            poller.report(progress);
            if (!poller.awaitNextPoll()) {
                throw new CommandFailed(new Failure(
                        "the restore is not complete after " + DurationFormat.text(wait.duration()),
                        progress,
                        "the brokers continue by themselves; `flotilla backup status` shows what is left",
                        ExitCode.TIMEOUT));
            }
        }
    }

    static String progressOf(
            List<BackupAdmin.RestoringTopic> left, BackupAdmin.Status status, long mostBytes, Duration elapsed) {
        int partitions = left.stream()
                .mapToInt(topic -> topic.partitionCount() - topic.restoredPartitionCount())
                .sum();
        long bytes = status.restoreBytesLeft();
        String estimate = bytes > 0 && bytes < mostBytes
                ? ", about "
                        + DurationFormat.text(Duration.ofSeconds(
                                (long) Math.ceil(elapsed.toMillis() / 1e3 * bytes / (mostBytes - bytes))))
                : "";
        return "partitions left: " + partitions + ", " + SizeFormat.text(bytes) + " to copy" + estimate
                + status.problems().stream()
                        .filter(problem -> problem.contains("restoring"))
                        .findFirst()
                        .map(problem -> "; " + Escaping.printable(problem))
                        .orElse("");
    }
}

package io.flotilla.cli.produce;

import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.RecordMetadata;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Sends records and reports their acknowledgements in send order. No record is sent after a failure is known. The first failure is
 * thrown, with its line, when the records in flight have their results.
 *
 * <p>Threading: one thread sends; any thread may call {@link #acknowledged()}.
 */
final class RecordSender {
    /** The maximum number of sent records that have not been reported. Beyond it, sending waits for the oldest. */
    private static final int UNREPORTED_RECORDS_MAX = 50_000;

    private final Producer producer;
    private final Consumer<RecordMetadata> report;
    private final Deque<Sent> unreported = new ArrayDeque<>();
    private final LongAdder acknowledged = new LongAdder();
    private volatile boolean failed;

    private record Sent(long lineNumber, CompletableFuture<RecordMetadata> result) {}

    /**
     * @param producer the caller closes it
     * @param report   called by the sending thread for each acknowledged record
     */
    RecordSender(Producer producer, Consumer<RecordMetadata> report) {
        this.producer = producer;
        this.report = report;
    }

    /** @param lineNumber where the record begins in the input, from 1 */
    void send(ProducerRecord record, long lineNumber) {
        unreported.add(new Sent(lineNumber, producer.send(record).whenComplete((metadata, failure) -> {
            if (failure == null) {
                acknowledged.increment();
            } else {
                failed = true;
            }
        })));
        if (failed) {
            finish();
        }
        reportCompleted();
        if (unreported.size() > UNREPORTED_RECORDS_MAX) {
            reportOldest();
        }
    }

    /** Waits for every record sent, and reports it. */
    void finish() {
        producer.flush();
        while (!unreported.isEmpty()) {
            reportOldest();
        }
    }

    /** Records acknowledged so far. */
    long acknowledged() {
        return acknowledged.sum();
    }

    private void reportCompleted() {
        for (var oldest = unreported.peek(); oldest != null && oldest.result().isDone(); oldest = unreported.peek()) {
            reportOldest();
        }
    }

    private void reportOldest() {
        Sent oldest = unreported.remove();
        try {
            report.accept(oldest.result().join());
        } catch (CompletionException thrown) {
            if (thrown.getCause() instanceof LogException cause) {
                throw withLine(cause, oldest.lineNumber(), reportRemaining());
            }
            throw thrown.getCause() instanceof RuntimeException cause ? cause : thrown;
        }
    }

    /** Waits for the records that were sent after a failed one, and returns how many of them are stored. */
    private int reportRemaining() {
        producer.flush();
        List<RecordMetadata> stored = unreported.stream()
                .flatMap(sent -> sent.result()
                        .thenApply(Stream::of)
                        .exceptionally(failure -> Stream.empty())
                        .join())
                .toList();
        unreported.clear();
        stored.forEach(report);
        return stored.size();
    }

    private static LogException withLine(LogException cause, long lineNumber, int storedLater) {
        String resume = lineNumber == 1
                ? ""
                : "; the records before that line are stored, and --skip-lines " + (lineNumber - 1) + " resumes at it";
        String later = storedLater == 0 ? "" : "; " + storedLater + " later records were in flight and are stored too";
        return new Refused(
                cause.code(),
                "line " + lineNumber + ": " + cause.getMessage() + resume + later,
                cause.details(),
                cause);
    }
}

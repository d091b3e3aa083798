package io.flotilla.export;

import io.flotilla.cli.output.RecordPrinter;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.parts.PartAssembler;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.record.LogRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/** Prints the records of one partition as a consumer would get them, with split values reassembled. */
final class RecordExporter implements Consumer<LogRecord> {
    private static final int RECORDS_PER_FLUSH = 1_000;

    /** Ends the read when nobody reads the output anymore. */
    static final class PipeClosed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final TopicPartition partition;
    private final RecordPrinter printer;
    private final Consumer<String> problems;
    private final PartAssembler parts;
    private long printed;

    RecordExporter(TopicPartition partition, RecordPrinter printer, Consumer<String> notes, Consumer<String> problems) {
        this.partition = partition;
        this.printer = printer;
        this.problems = problems;
        this.parts = new PartAssembler(
                Runtime.getRuntime().maxMemory() / 2,
                Long.MAX_VALUE,
                (skipped, offset, why) -> notes.accept("skipped the split value at offset " + offset + ": " + why));
    }

    @Override
    public void accept(LogRecord record) {
        try {
            ConsumerRecord whole = parts.take(partition, record, 0, 0);
            if (parts.takeRewind().isPresent()) {
                problems.accept("the split value at offset " + record.offset() + " needs a larger heap");
            }
            if (whole != null) {
                print(whole);
            }
        } catch (LogException unusable) {
            problems.accept("cannot reassemble the value at offset " + record.offset() + ": " + unusable.getMessage());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    private void print(ConsumerRecord record) throws IOException {
        printer.write(record);
        if (++printed % RECORDS_PER_FLUSH == 0 && !printer.flush()) {
            throw new PipeClosed();
        }
    }

    /** Ends the output, and returns the number of records in it. */
    long finish() throws IOException {
        printer.end();
        printer.flush();
        return printed;
    }
}

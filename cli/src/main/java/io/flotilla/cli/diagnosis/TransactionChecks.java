package io.flotilla.cli.diagnosis;

import io.flotilla.cli.output.DurationFormat;
import io.flotilla.cli.output.Escaping;
import io.flotilla.client.OpenTransaction;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.TransactionAdmin;
import io.flotilla.client.TransactionDescription;
import io.flotilla.client.TransactionState;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Finds transactions that hold back the readers of committed records. */
final class TransactionChecks {
    private TransactionChecks() {}

    static List<Finding> of(TransactionAdmin.Listing listing, Duration stuckAfter) {
        return Stream.concat(
                        listing.hanging().stream().map(TransactionChecks::hanging),
                        listing.transactions().stream()
                                .filter(transaction -> transaction.state() == TransactionState.ONGOING
                                        && transaction
                                                        .openFor()
                                                        .orElse(Duration.ZERO)
                                                        .compareTo(stuckAfter)
                                                >= 0)
                                .map(TransactionChecks::open))
                .toList();
    }

    private static Finding hanging(OpenTransaction open) {
        TopicPartition partition = open.partition();
        return new Finding(
                Cause.TRANSACTION_HANGING,
                Subject.CLUSTER.in(partition),
                "A transaction hangs in " + partition + ", so no committed record after offset " + open.firstOffset()
                        + " can be read.",
                List.of(
                        "Producer " + open.producerId() + " began it " + DurationFormat.text(open.openFor()) + " ago.",
                        "The coordinator does not know it, and will never end it."),
                "Abort it. Its records are then never delivered.",
                "flotilla transaction abort --topic " + partition.topic() + " --partition " + partition.partition()
                        + " --dry-run");
    }

    private static Finding open(TransactionDescription transaction) {
        return new Finding(
                Cause.TRANSACTION_OPEN,
                Subject.transaction(transaction.id()),
                "Transaction " + transaction.id() + " holds back the readers of "
                        + Phrases.count(transaction.partitionCount(), "partition") + ".",
                List.of("It has been open for "
                        + DurationFormat.text(transaction.openFor().orElseThrow()) + ", and its timeout is "
                        + DurationFormat.text(transaction.timeout()) + "."),
                "Restart its producer, or abort it. Flink keeps a transaction open from one checkpoint to the next.",
                "flotilla transaction abort " + Escaping.shellQuoted(transaction.id()) + " --dry-run");
    }
}

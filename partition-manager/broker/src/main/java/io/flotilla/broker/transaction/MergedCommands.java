package io.flotilla.broker.transaction;

import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.metadata.transaction.TransactionCommand.AddPartitions;
import io.flotilla.metadata.transaction.TransactionResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The commands of one entry, in which a producer's consecutive additions to its transaction are one command. Partition leaders add each
 * partition by itself, and applying a command copies the transaction's partitions.
 *
 * @param indexes for each original command, the index of the command that stands for it
 */
record MergedCommands(List<TransactionCommand> commands, List<Integer> indexes) {
    static MergedCommands of(List<TransactionCommand> originals) {
        List<List<TransactionCommand>> runs = new ArrayList<>();
        Map<String, Integer> latestRuns = new HashMap<>();
        List<Integer> indexes = new ArrayList<>();
        for (TransactionCommand command : originals) {
            Integer index = latestRuns.get(command.id());
            if (index == null || !canMerge(runs.get(index).get(0), command)) {
                index = runs.size();
                runs.add(new ArrayList<>());
                latestRuns.put(command.id(), index);
            }
            runs.get(index).add(command);
            indexes.add(index);
        }
        return new MergedCommands(runs.stream().map(MergedCommands::merge).toList(), indexes);
    }

    private static boolean canMerge(TransactionCommand earlier, TransactionCommand later) {
        return earlier instanceof AddPartitions first
                && later instanceof AddPartitions second
                && !first.verifyOnly()
                && !second.verifyOnly()
                && first.producer().equals(second.producer());
    }

    private static TransactionCommand merge(List<TransactionCommand> run) {
        if (run.size() == 1) {
            return run.get(0);
        }
        List<AddPartitions> additions =
                run.stream().map(AddPartitions.class::cast).toList();
        return new AddPartitions(
                additions.get(0).id(),
                additions.get(0).producer(),
                additions.stream().flatMap(each -> each.partitions().stream()).toList(),
                additions.stream().flatMap(each -> each.groups().stream()).toList(),
                false);
    }

    /** @param results one for each of {@link #commands} */
    List<TransactionResult> resultsOfOriginals(List<TransactionResult> results) {
        return indexes.stream().map(results::get).toList();
    }
}
